// SPDX-License-Identifier: Apache-2.0
package dev.hearth.i18n;

import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.CaseTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ConditionalExpressionTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.ReturnTree;
import com.sun.source.tree.SwitchExpressionTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.TypeCastTree;
import com.sun.source.tree.VariableTree;
import com.sun.source.tree.YieldTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * Finds the strings that the sources can pass to a parameter: their constant parts, with {@link #VALUE} in place of
 * anything known only at run time. It follows variables, methods and parameters through the given sources, and assumes
 * that a library method returns what it receives.
 */
final class StringFlowAnalyzer {
    static final String VALUE = "\u00a4";
    /** Above this limit, alternatives are not fully combined. Each part then appears once. */
    private static final int MAX_COMBINATIONS = 400;
    /** An enum with more constants than this is treated as codes rather than words. */
    private static final int MAX_ENUM_CONSTANTS = 10;
    /**
     * Library methods whose result comes from their arguments, and those whose result may. All others return their
     * receiver's values.
     */
    private static final Set<String> RESULT_FROM_ARGUMENTS =
            Set.of("map", "flatMap", "mapToObj", "join", "of", "ofNullable", "concat", "format");

    private static final Set<String> RESULT_FROM_RECEIVER_OR_ARGUMENTS = Set.of("or", "orElse", "orElseGet");

    private final Trees trees;
    private final CompilationUnitTree unit;
    /** The expressions that methods return, that variables and lists are given, and that are passed to parameters. */
    private final Map<Element, Set<Tree>> sources = new LinkedHashMap<>();

    private final Map<Element, Set<String>> cache = new HashMap<>();
    private final Set<Element> inProgress = new HashSet<>();

    private StringFlowAnalyzer(Trees trees, CompilationUnitTree unit) {
        this.trees = trees;
        this.unit = unit;
    }

    static StringFlowAnalyzer analyze(List<Path> files) throws IOException {
        var compiler = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager manager = compiler.getStandardFileManager(null, Locale.ROOT, null)) {
            JavacTask task = (JavacTask) compiler.getTask(
                    null,
                    manager,
                    problem -> {},
                    List.of("-proc:none", "-implicit:none"),
                    null,
                    manager.getJavaFileObjectsFromPaths(files));
            List<CompilationUnitTree> units = new ArrayList<>();
            task.parse().forEach(units::add);
            task.analyze();
            StringFlowAnalyzer analyzer = new StringFlowAnalyzer(Trees.instance(task), units.getFirst());
            units.forEach(each -> analyzer.new SourceCollector().scan(each, null));
            return analyzer;
        }
    }

    /**
     * Returns the values passed to a parameter, which is identified by the simple names of its type and its method or
     * constructor.
     *
     * @param parameter the parameter's name
     */
    Set<String> valuesPassedTo(String type, String method, String parameter) {
        Set<String> all = new TreeSet<>();
        sources.keySet().stream()
                .filter(each -> each.getSimpleName().contentEquals(parameter)
                        && each.getEnclosingElement().getSimpleName().contentEquals(method)
                        && each.getEnclosingElement()
                                .getEnclosingElement()
                                .getSimpleName()
                                .contentEquals(type))
                .toList()
                .forEach(each -> all.addAll(valuesOf(each)));
        return all;
    }

    private Set<String> valuesOf(Element element) {
        Set<String> cached = cache.get(element);
        if (cached != null) {
            return cached;
        }
        if (!sources.containsKey(element) || !inProgress.add(element)) {
            return Set.of(VALUE);
        }
        Set<String> all = valuesOfAll(sources.get(element).stream());
        inProgress.remove(element);
        cache.put(element, all);
        return all;
    }

    private Set<String> valuesOfAll(Stream<? extends Tree> trees) {
        return trees.flatMap(tree -> valuesOf(tree).stream()).collect(Collectors.toCollection(TreeSet::new));
    }

    private Set<String> valuesOf(Tree tree) {
        return switch (tree) {
            case LiteralTree literal ->
                Set.of(literal.getValue() instanceof String text ? text.replaceAll("%[+.0-9]*[dfs]", VALUE) : VALUE);
            case ParenthesizedTree inner -> valuesOf(inner.getExpression());
            case TypeCastTree cast -> valuesOf(cast.getExpression());
            case ConditionalExpressionTree conditional ->
                valuesOfAll(Stream.of(conditional.getTrueExpression(), conditional.getFalseExpression()));
            case BinaryTree concatenation
            when concatenation.getKind() == Tree.Kind.PLUS && canHoldText(type(concatenation)) ->
                concatenate(valuesOf(concatenation.getLeftOperand()), valuesOf(concatenation.getRightOperand()));
            case LambdaExpressionTree lambda when lambda.getBody() instanceof ExpressionTree body -> valuesOf(body);
            case LambdaExpressionTree lambda -> valuesOfAll(resultExpressions(lambda.getBody()).stream());
            case SwitchExpressionTree choice -> valuesOfAll(resultExpressions(choice).stream());
            case MemberReferenceTree method -> valuesOf(element(method));
            case MethodInvocationTree call when !canHoldText(type(call)) -> toStringValues(type(call));
            case MethodInvocationTree call when sources.containsKey(element(call)) -> valuesOf(element(call));
            case MethodInvocationTree call -> valuesOfLibraryCall(call);
            case ExpressionTree name
            when element(name) instanceof VariableElement variable ->
                canHoldText(variable.asType()) ? valuesOf(variable) : toStringValues(variable.asType());
            default -> Set.of(VALUE);
        };
    }

    private Set<String> valuesOfLibraryCall(MethodInvocationTree call) {
        String name = element(call).getSimpleName().toString();
        if (name.equals("collect")
                && call.getArguments().getFirst() instanceof MethodInvocationTree joining
                && joining.getArguments().size() == 3) {
            return concatenate(
                    valuesOf(joining.getArguments().get(1)),
                    concatenate(
                            valuesOf(((MemberSelectTree) call.getMethodSelect()).getExpression()),
                            valuesOf(joining.getArguments().get(2))));
        }
        boolean usesReceiver =
                !RESULT_FROM_ARGUMENTS.contains(name) && call.getMethodSelect() instanceof MemberSelectTree;
        Stream<? extends Tree> receiver =
                usesReceiver ? Stream.of(((MemberSelectTree) call.getMethodSelect()).getExpression()) : Stream.empty();
        Stream<? extends Tree> arguments =
                RESULT_FROM_ARGUMENTS.contains(name) || RESULT_FROM_RECEIVER_OR_ARGUMENTS.contains(name)
                        ? call.getArguments().stream()
                                .skip(name.equals("join") ? 1 : 0)
                                .filter(argument -> !name.equals("format") || canHoldText(type(argument)))
                        : Stream.empty();
        Set<String> all = name.equals("name")
                ? toStringValues(type(((MemberSelectTree) call.getMethodSelect()).getExpression()))
                : valuesOfAll(Stream.concat(receiver, arguments));
        return all.isEmpty() ? Set.of(VALUE) : all;
    }

    /** Returns the values that {@code toString} can produce for a type. */
    private Set<String> toStringValues(TypeMirror type) {
        if (type instanceof DeclaredType declared && declared.asElement().getKind() == ElementKind.ENUM) {
            Set<String> constants = declared.asElement().getEnclosedElements().stream()
                    .filter(each -> each.getKind() == ElementKind.ENUM_CONSTANT)
                    .map(each -> each.getSimpleName()
                            .toString()
                            .toLowerCase(Locale.ROOT)
                            .replace('_', ' '))
                    .collect(Collectors.toSet());
            return constants.size() > MAX_ENUM_CONSTANTS ? Set.of(VALUE) : constants;
        }
        return type instanceof DeclaredType declared
                ? declared.asElement().getEnclosedElements().stream()
                        .filter(each -> each.getKind() == ElementKind.METHOD
                                && each.getSimpleName().contentEquals("toString"))
                        .findFirst()
                        .map(this::valuesOf)
                        .orElse(Set.of(VALUE))
                : Set.of(VALUE);
    }

    private static Set<String> concatenate(Set<String> left, Set<String> right) {
        if (left.size() * right.size() > MAX_COMBINATIONS) {
            String one = left.iterator().next();
            String other = right.iterator().next();
            return Stream.concat(
                            left.stream().map(first -> first + other),
                            right.stream().map(second -> one + second))
                    .collect(Collectors.toCollection(TreeSet::new));
        }
        return left.stream()
                .flatMap(first -> right.stream().map(second -> first + second))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns whether the type is a string or a container of strings. */
    private static boolean canHoldText(TypeMirror type) {
        return type.toString().contains("java.lang.String") && !type.toString().startsWith("java.util.Map")
                || type.toString().startsWith("java.util.stream.Collector");
    }

    private TypeMirror type(Tree tree) {
        return trees.getTypeMirror(path(tree));
    }

    private Element element(Tree tree) {
        return trees.getElement(path(tree));
    }

    private TreePath path(Tree tree) {
        return new TreePath(new TreePath(unit), tree);
    }

    /** Returns the expressions that a body returns or yields, excluding those of nested lambdas. */
    private static List<Tree> resultExpressions(Tree body) {
        List<Tree> results = new ArrayList<>();
        new TreeScanner<Void, Void>() {
            @Override
            public Void visitReturn(ReturnTree node, Void unused) {
                results.add(node.getExpression());
                return null;
            }

            @Override
            public Void visitYield(YieldTree node, Void unused) {
                results.add(node.getValue());
                return null;
            }

            @Override
            public Void visitCase(CaseTree node, Void unused) {
                if (node.getBody() instanceof ExpressionTree value) {
                    results.add(value);
                }
                return super.visitCase(node, unused);
            }

            @Override
            public Void visitLambdaExpression(LambdaExpressionTree node, Void unused) {
                return null;
            }
        }.scan(body, null);
        results.removeIf(Objects::isNull);
        return results;
    }

    /** Records the sources of every variable, parameter and return value. */
    private final class SourceCollector extends TreePathScanner<Void, Void> {
        @Override
        public Void visitMethod(MethodTree node, Void unused) {
            resultExpressions(node.getBody()).forEach(result -> add(element(node), result));
            return super.visitMethod(node, unused);
        }

        @Override
        public Void visitLambdaExpression(LambdaExpressionTree node, Void unused) {
            recordImplementation(node);
            return super.visitLambdaExpression(node, unused);
        }

        @Override
        public Void visitMemberReference(MemberReferenceTree node, Void unused) {
            recordImplementation(node);
            return super.visitMemberReference(node, unused);
        }

        /** Records a function as a source of its interface method's return value. */
        private void recordImplementation(Tree function) {
            if (type(function) instanceof DeclaredType type) {
                type.asElement().getEnclosedElements().stream()
                        .filter(each -> each.getModifiers().contains(Modifier.ABSTRACT))
                        .forEach(each -> add(each, function));
            }
        }

        @Override
        public Void visitVariable(VariableTree node, Void unused) {
            if (node.getInitializer() != null) {
                add(element(node), node.getInitializer());
            }
            return super.visitVariable(node, unused);
        }

        @Override
        public Void visitAssignment(AssignmentTree node, Void unused) {
            add(element(node.getVariable()), node.getExpression());
            return super.visitAssignment(node, unused);
        }

        @Override
        public Void visitNewClass(NewClassTree node, Void unused) {
            recordArguments(element(node), node.getArguments());
            return super.visitNewClass(node, unused);
        }

        @Override
        public Void visitMethodInvocation(MethodInvocationTree node, Void unused) {
            recordArguments(element(node), node.getArguments());
            if (node.getMethodSelect() instanceof MemberSelectTree select) {
                if (select.getIdentifier().contentEquals("add")) {
                    node.getArguments().forEach(argument -> add(element(select.getExpression()), argument));
                }
                for (ExpressionTree argument : node.getArguments()) {
                    if (argument instanceof MemberReferenceTree method) {
                        recordArguments(element(method), List.of(select.getExpression()));
                        if (method.getName().contentEquals("add")) {
                            add(element(method.getQualifierExpression()), select.getExpression());
                        }
                    } else if (argument instanceof LambdaExpressionTree lambda) {
                        lambda.getParameters().forEach(parameter -> add(element(parameter), select.getExpression()));
                    }
                }
            }
            return super.visitMethodInvocation(node, unused);
        }

        private void recordArguments(Element called, List<? extends Tree> arguments) {
            if (called instanceof ExecutableElement method) {
                IntStream.range(
                                0,
                                Math.min(
                                        arguments.size(), method.getParameters().size()))
                        .forEach(i -> {
                            add(method.getParameters().get(i), arguments.get(i));
                            if (method.getKind() == ElementKind.CONSTRUCTOR
                                    && method.getEnclosingElement() instanceof TypeElement type) {
                                type.getRecordComponents().stream()
                                        .filter(component -> component
                                                .getSimpleName()
                                                .equals(method.getParameters()
                                                        .get(i)
                                                        .getSimpleName()))
                                        .forEach(component -> add(component.getAccessor(), arguments.get(i)));
                            }
                        });
            }
        }

        private void add(Element element, Tree source) {
            if (element != null) {
                sources.computeIfAbsent(element, any -> new LinkedHashSet<>()).add(source);
            }
        }
    }
}
