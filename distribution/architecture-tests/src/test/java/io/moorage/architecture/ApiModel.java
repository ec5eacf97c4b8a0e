package io.moorage.architecture;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import io.moorage.api.Experimental;
import io.moorage.api.Internal;
import io.moorage.api.Stable;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.PackageElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/** The compiler's view of the plugin API and of some sources that use it. Unlike class files, it shows uses of constants too. */
final class ApiModel {
    private static final Pattern API_TYPE =
            Pattern.compile("io\\.moorage\\.(api|workload|testkit)(\\.[a-z]+)*(\\.[A-Z]\\w*)+");

    private final DiagnosticCollector<JavaFileObject> diagnostics = new DiagnosticCollector<>();
    private final List<CompilationUnitTree> units = new ArrayList<>();
    private final JavacTask task;

    /** Analyzes the sources, which are given by the name of their class. */
    ApiModel(Map<String, String> sources) throws IOException {
        this(sources, System.getProperty("java.class.path"));
    }

    ApiModel(Map<String, String> sources, String classPath) throws IOException {
        var files = sources.entrySet().stream()
                .map(source -> new Source(source.getKey(), source.getValue()))
                .toList();
        var options = List.of("-proc:none", "-classpath", classPath);
        task = (JavacTask) ToolProvider.getSystemJavaCompiler().getTask(null, null, diagnostics, options, null, files);
        task.parse().forEach(units::add);
        task.analyze();
    }

    List<String> errors() {
        return diagnostics.getDiagnostics().stream()
                .filter(diagnostic -> diagnostic.getKind() == Diagnostic.Kind.ERROR)
                .map(Object::toString)
                .toList();
    }

    /** Returns the sources' uses of the API's types and members that are not stable. */
    SortedSet<String> unstableUses() {
        var found = new TreeSet<String>();
        var trees = Trees.instance(task);
        for (var unit : units) {
            new TreePathScanner<Void, Void>() {
                @Override
                public Void scan(Tree tree, Void unused) {
                    var used = tree == null ? null : trees.getElement(new TreePath(getCurrentPath(), tree));
                    if (used != null && isInApi(used) && !isStable(used)) {
                        found.add("%s uses %s".formatted(unit.getSourceFile().getName(), name(used)));
                    }
                    return super.scan(tree, null);
                }
            }.scan(new TreePath(unit), null);
        }
        return found;
    }

    /** Returns the stable types and members of a package, with nested ones. */
    List<Element> stableIn(String packageName) {
        return task.getElements().getPackageElement(packageName).getEnclosedElements().stream()
                .flatMap(ApiModel::stableParts)
                .toList();
    }

    /** Returns a line for each type in the element's signature that is not stable. */
    Stream<String> leaks(Element stable) {
        return signature(stable)
                .flatMap(type -> typesNamedIn(type.toString()))
                .filter(type -> !isStable(type))
                .map(type -> "%s exposes %s".formatted(name(stable), type));
    }

    /** Returns the API's types whose full names are in the text. */
    Stream<TypeElement> typesNamedIn(String text) {
        return API_TYPE.matcher(text).results().map(MatchResult::group).map(this::type);
    }

    /** The name may end with a constant. */
    private TypeElement type(String name) {
        var type = task.getElements().getTypeElement(name);
        return Objects.requireNonNull(
                type != null ? type : task.getElements().getTypeElement(name.substring(0, name.lastIndexOf('.'))),
                name);
    }

    static boolean isStable(Element element) {
        if (isExperimental(element) || element.getAnnotation(Internal.class) != null) {
            return false;
        }
        return element.getEnclosingElement() instanceof PackageElement
                ? element.getAnnotation(Stable.class) != null
                : isStable(element.getEnclosingElement());
    }

    /** The mark of a record component reaches the parameter of the canonical constructor. */
    private static boolean isExperimental(Element element) {
        return element.getAnnotation(Experimental.class) != null
                || (element instanceof ExecutableElement method
                        && method.getParameters().stream().anyMatch(ApiModel::isExperimental));
    }

    private static boolean isInApi(Element element) {
        return !(element instanceof PackageElement)
                && API_TYPE.matcher(name(element)).lookingAt();
    }

    private static String name(Element element) {
        return element instanceof TypeElement ? element.toString() : element.getEnclosingElement() + "#" + element;
    }

    private static Stream<Element> stableParts(Element element) {
        boolean visible = element.getModifiers().contains(Modifier.PUBLIC)
                || element.getModifiers().contains(Modifier.PROTECTED);
        if (!visible || !isStable(element)) {
            return Stream.empty();
        }
        var members = element.getEnclosedElements().stream()
                .filter(member ->
                        ElementFilter.recordComponentsIn(List.of(member)).isEmpty());
        return Stream.concat(Stream.of(element), members.flatMap(ApiModel::stableParts));
    }

    private static Stream<TypeMirror> signature(Element element) {
        var types = new ArrayList<TypeMirror>();
        if (element instanceof TypeElement type) {
            types.add(type.getSuperclass());
            types.addAll(type.getInterfaces());
            type.getTypeParameters().forEach(parameter -> types.addAll(parameter.getBounds()));
        } else if (element instanceof ExecutableElement method) {
            types.add(method.asType());
            types.addAll(method.getThrownTypes());
            method.getTypeParameters().forEach(parameter -> types.addAll(parameter.getBounds()));
        } else {
            types.add(element.asType());
        }
        return types.stream();
    }

    private static final class Source extends SimpleJavaFileObject {
        private final String text;

        Source(String name, String text) {
            super(URI.create("source:/" + name + ".java"), Kind.SOURCE);
            this.text = text;
        }

        @Override
        public CharSequence getCharContent(boolean ignoreEncodingErrors) {
            return text;
        }
    }
}
