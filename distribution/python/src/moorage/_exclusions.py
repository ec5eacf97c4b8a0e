"""Decides what an upload leaves out: by .moorignore first, and then by git. `Exclusions` in `moor` decides alike."""

from __future__ import annotations

import copy
import re
from collections.abc import Callable, Sequence
from pathlib import Path

from . import _git, _ignore, _ignore_file

_TEMPLATES = (".example", ".sample", ".template", ".dist")


class Exclusions:
    """The decisions for one directory. Git's ignore files are applied here only where git has no answer."""

    def __init__(self, root: Path, omitted: Sequence[str]) -> None:
        top = next((one for one in (root, *root.parents) if (one / ".git").exists()), root)
        self._base = ""  # the directory, relative to the upload's repository, with a final slash
        self._ignored_by_git: Callable[[str], bool] | None = None
        self._overruled = False  # whether .moorignore has overruled git for an outer directory
        self._moor_rules: list[_ignore.Rule] = []
        self._git_rules: list[_ignore.Rule] = []
        self._flaws: list[_ignore_file.Flaw] = []
        self._read_git_excludes(_git.global_excludes(top))
        self._read_repository(top, root)
        for name in root.relative_to(top).parts:
            self._read_ignore_files(top / self._base)
            path = self._base + name
            self._moor_rules = _without_rules_against(path, self._moor_rules)
            self._git_rules = _without_rules_against(path, self._git_rules)
            self._move_to(path)
        literal = ["/" + re.sub(r"[^\w/]", r"\\\g<0>", path) for path in omitted]
        self._moor_rules += _ignore.parse(self._base, "\n".join([".git", "/moor-outputs-*/", *literal]))
        self._read_ignore_files(root)

    def excludes(self, name: str, directory: bool) -> bool:
        path = self._base + name
        if self._matches(path, directory):
            return True
        for flaw in self._flaws:
            if _ignore.excludes([flaw.intended], path, directory):
                raise flaw.uploading(path)
        return False

    def excludes_incidentally(self, name: str, directory: bool) -> bool:
        """Returns whether only git's rules leave out an excluded entry."""
        return not _ignore.last_match(self._moor_rules, self._base + name, directory)

    def withholds(self, name: str, directory: bool) -> bool:
        """Returns whether an entry that no rule excludes is a file of variables that .moorignore does not ask for."""
        is_env_file = re.fullmatch(r"\.env(\..+)?", name) and not name.endswith(_TEMPLATES) and not directory
        return bool(is_env_file) and not _ignore.last_match(self._moor_rules, self._base + name, False)

    def _matches(self, path: str, directory: bool) -> bool:
        if rule := _ignore.last_match(self._moor_rules, path, directory):
            return not rule.negated
        if self._ignored_by_git:
            ignored = self._ignored_by_git(path)
            if not (ignored and self._overruled):
                return ignored
        return _ignore.excludes(self._git_rules, path, directory)

    def inside(self, directory: Path) -> Exclusions:
        """Returns the exclusions of a subdirectory that is not excluded itself."""
        path = self._base + directory.name
        inner = copy.copy(self)
        if _ignore.last_match(self._moor_rules, path, True) and _ignore.excludes(self._git_rules, path, True):
            inner._overruled = True
        inner._move_to(path)
        inner._read_repository(directory, directory)
        inner._read_ignore_files(directory)
        return inner

    def _move_to(self, path: str) -> None:
        if self._ignored_by_git and self._ignored_by_git(path):
            self._ignored_by_git = None
        self._base = path + "/"

    def _read_repository(self, top: Path, wanted: Path) -> None:
        if (top / ".git").exists():
            self._read_git_excludes(top / ".git/info/exclude")
            self._ignored_by_git = _git.ignored(top, wanted, self._base)
            self._overruled = False

    def _read_git_excludes(self, file: Path | None) -> None:
        excludes = _ignore_file.read(file, self._base)
        self._git_rules = [*self._git_rules, *excludes.rules]
        self._flaws = [*self._flaws, *excludes.flaws_for_git()]

    def _read_ignore_files(self, directory: Path) -> None:
        gitignore = _ignore_file.read(directory / ".gitignore", self._base)
        moorignore = _ignore_file.read(directory / ".moorignore", self._base)
        if not gitignore.readable_by_git:
            self._ignored_by_git = None
        self._git_rules = [*self._git_rules, *gitignore.rules]
        self._moor_rules = [*self._moor_rules, *moorignore.rules]
        self._flaws = [*self._flaws, *gitignore.flaws, *moorignore.flaws]


def _without_rules_against(path: str, rules: list[_ignore.Rule]) -> list[_ignore.Rule]:
    """The user has named this directory, so the rules that exclude it, or all that it contains, do not count."""
    if not _ignore.excludes(rules, path, True):
        return rules
    any_entry = path + "/\0"  # Only a wildcard matches it.
    return [rule for rule in rules if not any(_ignore.excludes([rule], one, True) for one in (path, any_entry))]
