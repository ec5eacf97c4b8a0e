package io.moorage.build;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.lang.model.element.Modifier;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * The part of a Java file that can affect how other files compile. It leaves out comments, method bodies and private methods.
 *
 * @param topLevelTypes named as in class files, such as {@code io/moorage/api/Offer}
 * @param typeNames the simple names of those and of their member types
 * @param inheritsFrom the names in its supertypes and in the values of its constants, whose changes reach its own users
 */
record Outline(List<String> declarations, Set<String> topLevelTypes, Set<String> typeNames, Set<String> inheritsFrom) {
    private static final JavaCompiler JAVAC = ToolProvider.getSystemJavaCompiler();
    private static final StandardJavaFileManager FILES = JAVAC.getStandardFileManager(null, null, null);
    private static final Pattern WORD = Pattern.compile("\\p{javaJavaIdentifierPart}+");
    private static final Pattern CONSTANT_TYPE =
            Pattern.compile("boolean|byte|short|char|int|long|float|double|(java\\.lang\\.)?String");

    /** Accepts text with syntax errors, which the build then reports. */
    static Outline parse(String text) {
        var file = new SimpleJavaFileObject(URI.create("string:///Source.java"), JavaFileObject.Kind.SOURCE) {
            @Override
            public CharSequence getCharContent(boolean ignoreEncodingErrors) {
                return text;
            }
        };
        var task = (JavacTask) JAVAC.getTask(null, FILES, error -> {}, List.of("-proc:none"), null, List.of(file));
        try {
            return new Builder().build(task.parse().iterator().next());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Set<String> words(Object text) {
        return WORD.matcher(text.toString()).results().map(MatchResult::group).collect(Collectors.toSet());
    }

    private static final class Builder {
        private final List<String> declarations = new ArrayList<>();
        private final Set<String> typeNames = new HashSet<>();
        private final Set<String> inheritsFrom = new HashSet<>();
        private final List<VariableTree> privateConstants = new ArrayList<>();

        Outline build(CompilationUnitTree unit) {
            var prefix = unit.getPackageName() == null ? "" : unit.getPackageName() + ".";
            var topLevelTypes = new HashSet<String>();
            for (var tree : unit.getTypeDecls()) {
                if (tree instanceof ClassTree type) {
                    topLevelTypes.add((prefix + type.getSimpleName()).replace('.', '/'));
                    addType(type);
                }
            }
            addUsedPrivateConstants();
            var used = words(declarations);
            for (var imported : unit.getImports()) {
                var name = imported.getQualifiedIdentifier().toString();
                var simpleName = name.substring(name.lastIndexOf('.') + 1);
                boolean wildcard = simpleName.equals("*");
                if (wildcard || used.contains(simpleName)) {
                    declarations.add(name);
                }
                if (imported.isStatic() && (wildcard || inheritsFrom.contains(simpleName))) {
                    inheritsFrom.addAll(words(name));
                }
            }
            return new Outline(declarations, topLevelTypes, typeNames, inheritsFrom);
        }

        private void addType(ClassTree type) {
            var supertypes = type.getExtendsClause() + " " + type.getImplementsClause();
            typeNames.add(type.getSimpleName().toString());
            inheritsFrom.addAll(words(supertypes.replaceAll("<[^<>]*>", "")));
            declare(type.getModifiers(), type.getKind(), type.getSimpleName(), type.getTypeParameters());
            declare(supertypes, type.getPermitsClause());
            for (var member : type.getMembers()) {
                switch (member) {
                    case ClassTree nested -> addType(nested);
                    case MethodTree method -> addMethod(method);
                    case VariableTree field -> addField(field, type.getKind());
                    default -> {}
                }
            }
            declare("end");
        }

        private void addMethod(MethodTree method) {
            // A private constructor removes the default one.
            if (!isPrivate(method.getModifiers()) || method.getReturnType() == null) {
                declare(method.getModifiers(), method.getTypeParameters(), method.getReturnType(), method.getName());
                declare(method.getParameters(), method.getThrows(), method.getDefaultValue());
            }
        }

        private void addField(VariableTree field, Tree.Kind owner) {
            var flags = field.getModifiers().getFlags();
            // The parser reports a record's components as private fields.
            boolean component = owner == Tree.Kind.RECORD && !flags.contains(Modifier.STATIC);
            boolean constant = field.getInitializer() != null
                    && CONSTANT_TYPE.matcher(String.valueOf(field.getType())).matches();
            if (component || !isPrivate(field.getModifiers())) {
                // Its own text shows whether the last component takes variable arguments.
                declare(component ? field : field.getModifiers(), field.getType(), field.getName());
                if (constant) {
                    addValue(field);
                }
            } else if (constant) {
                privateConstants.add(field);
            }
        }

        private void addUsedPrivateConstants() {
            var used = privateConstants.stream()
                    .filter(field -> inheritsFrom.contains(field.getName().toString()))
                    .toList();
            if (privateConstants.removeAll(used)) {
                used.forEach(this::addValue);
                addUsedPrivateConstants();
            }
        }

        private void addValue(VariableTree constant) {
            declare(constant.getName(), constant.getInitializer());
            inheritsFrom.addAll(words(constant.getInitializer()));
        }

        private void declare(Object... parts) {
            for (var part : parts) {
                declarations.add(String.valueOf(part));
            }
        }

        private static boolean isPrivate(ModifiersTree modifiers) {
            return modifiers.getFlags().contains(Modifier.PRIVATE);
        }
    }
}
