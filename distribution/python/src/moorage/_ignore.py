"""The rules of .gitignore and .moorignore files, with the meaning that gitignore(5) gives them."""

from __future__ import annotations

import re
from typing import NamedTuple

_CLASSES = {
    "alnum": "a-zA-Z0-9",
    "alpha": "a-zA-Z",
    "blank": r" \t",
    "cntrl": r"\x00-\x1f\x7f",
    "digit": "0-9",
    "graph": "!-~",
    "lower": "a-z",
    "print": " -~",
    "punct": r"!-/:-@\[-`{-~",
    "space": r" \t-\r",
    "upper": "A-Z",
    "xdigit": "0-9a-fA-F",
}
_MEMBER = r"\[:([a-z]+):\]|\\?(.)(?:-\\?([^\]]))?"
_ELEMENT = r"\*+|\\.|\[[!^]?\]?(?:\[:[a-z]+:\]|\\.|[^\]\\])*\]|."
_NEVER = "(?!)"


class Rule(NamedTuple):
    base: str  # the directory of its file, with a final slash unless it is the root
    segments: list[re.Pattern[str] | None]  # None stands for **
    negated: bool
    directory_only: bool

    def matches(self, names: list[str]) -> bool:
        covered = {0}
        for position, segment in enumerate(self.segments, 1):
            if segment is None:  # At the end, it matches what is inside a directory, but not that directory.
                covered = set(range(min(covered) + (position == len(self.segments)), len(names) + 1))
            else:
                covered = {count + 1 for count in covered if count < len(names) and segment.fullmatch(names[count])}
            if not covered:
                return False
        return len(names) in covered


def parse(base: str, text: str) -> list[Rule]:
    rules = []
    for line in re.split(r"\r\n?|\n", text):
        trimmed = re.sub(r"(\\.)| +$", lambda match: match[1] or "", line)
        pattern = trimmed.removeprefix("!").removesuffix("/")
        if pattern and not line.startswith("#"):
            globs = (pattern.removeprefix("/") if "/" in pattern else "**/" + pattern).split("/")
            segments = [None if re.fullmatch(r"\*{2,}", glob) else _compile(glob) for glob in globs]
            rules.append(Rule(base, segments, trimmed.startswith("!"), trimmed.endswith("/")))
    return rules


def excludes(rules: list[Rule], path: str, directory: bool) -> bool:
    rule = last_match(rules, path, directory)
    return rule is not None and not rule.negated


def last_match(rules: list[Rule], path: str, directory: bool) -> Rule | None:
    for rule in reversed(rules):
        applies = (directory or not rule.directory_only) and path.startswith(rule.base)
        if applies and rule.matches(path[len(rule.base) :].split("/")):
            return rule
    return None


def _compile(glob: str) -> re.Pattern[str]:
    return re.compile("".join(map(_translate, re.findall(_ELEMENT, glob, re.DOTALL))), re.DOTALL)


def _translate(element: str) -> str:
    if element[0] in "*?":
        return "." if element == "?" else ".*"
    if element in ("[", "\\"):
        return _NEVER
    if element[0] != "[":
        return re.escape(element[-1])
    inverted = element[1] in "!^"
    members = ""
    for name, first, last in re.findall(_MEMBER, element[1 + inverted : -1], re.DOTALL):
        members += _CLASSES.get(name, "") + re.escape(first) + ("-" + re.escape(last) if last > first else "")
    return f"[{'^' * inverted}{members}]" if members else _NEVER
