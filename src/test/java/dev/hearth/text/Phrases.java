// SPDX-License-Identifier: Apache-2.0
package dev.hearth.text;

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
 * What the sources can hand to a parameter: its constant words, with {@link #VALUE} wherever something comes that only
 * a run knows. Follows variables, methods and their parameters through the sources that it is given; a library's method
 * gives whatever it is given.
 */
final class Phrases {
    static final String VALUE = "\u00a4";
    /** More ways to say one thing than that are not put together each with each: every part of them is there once. */
    private static final int MOST = 400;
    /** An enum of more constants than that is of codes, not of words. */
    private static final int FEW = 10;
    /**
     * Methods of the library that give what their arguments are or make, and those that may; all others give what they
     * are called on.
     */
    private static final Set<String> MAKING =
            Set.of("map", "flatMap", "mapToObj", "join", "of", "ofNullable", "concat", "format");

    private static final Set<String> ADDING = Set.of("or", "orElse", "orElseGet");

    private final Trees trees;
    private final CompilationUnitTree unit;
    /** What methods return, variables are set to, lists are filled with, and parameters are given. */
    private final Map<Element, Set<Tree>> sources = new LinkedHashMap<>();

    private final Map<Element, Set<String>> known = new HashMap<>();
    private final Set<Element> asked = new HashSet<>();

    private Phrases(Trees trees, CompilationUnitTree unit) {
        this.trees = trees;
        this.unit = unit;
    }

    static Phrases in(List<Path> files) throws IOException {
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
            Phrases phrases = new Phrases(Trees.instance(task), units.getFirst());
            units.forEach(each -> phrases.new Reader().scan(each, null));
            return phrases;
        }
    }

    /**
     * @param parameter as in {@code Probe.needed(why)}: the type's simple name, the method's or the record's own, and
     *     the parameter's name
     */
    Set<String> givenTo(String type, String method, String parameter) {
        Set<String> all = new TreeSet<>();
        sources.keySet().stream()
                .filter(each -> each.getSimpleName().contentEquals(parameter)
                        && each.getEnclosingElement().getSimpleName().contentEquals(method)
                        && each.getEnclosingElement()
                                .getEnclosingElement()
                                .getSimpleName()
                                .contentEquals(type))
                .toList()
                .forEach(each -> all.addAll(of(each)));
        return all;
    }

    private Set<String> of(Element element) {
        Set<String> before = known.get(element);
        if (before != null) {
            return before;
        }
        if (!sources.containsKey(element) || !asked.add(element)) {
            return Set.of(VALUE);
        }
        Set<String> all = all(sources.get(element).stream());
        asked.remove(element);
        known.put(element, all);
        return all;
    }

    private Set<String> all(Stream<? extends Tree> trees) {
        return trees.flatMap(tree -> of(tree).stream()).collect(Collectors.toCollection(TreeSet::new));
    }

    private Set<String> of(Tree tree) {
        return switch (tree) {
            case LiteralTree literal ->
                Set.of(literal.getValue() instanceof String text ? text.replaceAll("%[+.0-9]*[dfs]", VALUE) : VALUE);
            case ParenthesizedTree inner -> of(inner.getExpression());
            case TypeCastTree cast -> of(cast.getExpression());
            case ConditionalExpressionTree either ->
                all(Stream.of(either.getTrueExpression(), either.getFalseExpression()));
            case BinaryTree sum
            when sum.getKind() == Tree.Kind.PLUS && worded(type(sum)) ->
                joined(of(sum.getLeftOperand()), of(sum.getRightOperand()));
            case LambdaExpressionTree lambda when lambda.getBody() instanceof ExpressionTree body -> of(body);
            case LambdaExpressionTree lambda -> all(results(lambda.getBody()).stream());
            case SwitchExpressionTree choice -> all(results(choice).stream());
            case MemberReferenceTree method -> of(element(method));
            case MethodInvocationTree call when !worded(type(call)) -> shown(type(call));
            case MethodInvocationTree call when sources.containsKey(element(call)) -> of(element(call));
            case MethodInvocationTree call -> library(call);
            case ExpressionTree name
            when element(name) instanceof VariableElement variable ->
                worded(variable.asType()) ? of(variable) : shown(variable.asType());
            default -> Set.of(VALUE);
        };
    }

    private Set<String> library(MethodInvocationTree call) {
        String name = element(call).getSimpleName().toString();
        if (name.equals("collect")
                && call.getArguments().getFirst() instanceof MethodInvocationTree joining
                && joining.getArguments().size() == 3) {
            return joined(
                    of(joining.getArguments().get(1)),
                    joined(
                            of(((MemberSelectTree) call.getMethodSelect()).getExpression()),
                            of(joining.getArguments().get(2))));
        }
        boolean keeps = !MAKING.contains(name) && call.getMethodSelect() instanceof MemberSelectTree;
        Stream<? extends Tree> receiver =
                keeps ? Stream.of(((MemberSelectTree) call.getMethodSelect()).getExpression()) : Stream.empty();
        Stream<? extends Tree> arguments = MAKING.contains(name) || ADDING.contains(name)
                ? call.getArguments().stream()
                        .skip(name.equals("join") ? 1 : 0)
                        .filter(argument -> !name.equals("format") || worded(type(argument)))
                : Stream.empty();
        Set<String> all = name.equals("name")
                ? shown(type(((MemberSelectTree) call.getMethodSelect()).getExpression()))
                : all(Stream.concat(receiver, arguments));
        return all.isEmpty() ? Set.of(VALUE) : all;
    }

    /** What {@code toString} makes of it. */
    private Set<String> shown(TypeMirror type) {
        if (type instanceof DeclaredType declared && declared.asElement().getKind() == ElementKind.ENUM) {
            Set<String> constants = declared.asElement().getEnclosedElements().stream()
                    .filter(each -> each.getKind() == ElementKind.ENUM_CONSTANT)
                    .map(each -> each.getSimpleName()
                            .toString()
                            .toLowerCase(Locale.ROOT)
                            .replace('_', ' '))
                    .collect(Collectors.toSet());
            return constants.size() > FEW ? Set.of(VALUE) : constants;
        }
        return type instanceof DeclaredType declared
                ? declared.asElement().getEnclosedElements().stream()
                        .filter(each -> each.getKind() == ElementKind.METHOD
                                && each.getSimpleName().contentEquals("toString"))
                        .findFirst()
                        .map(this::of)
                        .orElse(Set.of(VALUE))
                : Set.of(VALUE);
    }

    private static Set<String> joined(Set<String> left, Set<String> right) {
        if (left.size() * right.size() > MOST) {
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

    /** Whether words can come of it: a text, or something that holds texts. */
    private static boolean worded(TypeMirror type) {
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

    /** What a body returns or yields; what is in it for others is theirs. */
    private static List<Tree> results(Tree body) {
        List<Tree> results = new ArrayList<>();
        new TreeScanner<Void, Void>() {
            @Override
            public Void visitReturn(ReturnTree node, Void none) {
                results.add(node.getExpression());
                return null;
            }

            @Override
            public Void visitYield(YieldTree node, Void none) {
                results.add(node.getValue());
                return null;
            }

            @Override
            public Void visitCase(CaseTree node, Void none) {
                if (node.getBody() instanceof ExpressionTree value) {
                    results.add(value);
                }
                return super.visitCase(node, none);
            }

            @Override
            public Void visitLambdaExpression(LambdaExpressionTree node, Void none) {
                return null;
            }
        }.scan(body, null);
        results.removeIf(Objects::isNull);
        return results;
    }

    /** Notes where everything comes from. */
    private final class Reader extends TreePathScanner<Void, Void> {
        @Override
        public Void visitMethod(MethodTree node, Void none) {
            results(node.getBody()).forEach(result -> add(element(node), result));
            return super.visitMethod(node, none);
        }

        @Override
        public Void visitLambdaExpression(LambdaExpressionTree node, Void none) {
            implemented(node);
            return super.visitLambdaExpression(node, none);
        }

        @Override
        public Void visitMemberReference(MemberReferenceTree node, Void none) {
            implemented(node);
            return super.visitMemberReference(node, none);
        }

        /** What the one method of its interface returns. */
        private void implemented(Tree function) {
            if (type(function) instanceof DeclaredType type) {
                type.asElement().getEnclosedElements().stream()
                        .filter(each -> each.getModifiers().contains(Modifier.ABSTRACT))
                        .forEach(each -> add(each, function));
            }
        }

        @Override
        public Void visitVariable(VariableTree node, Void none) {
            if (node.getInitializer() != null) {
                add(element(node), node.getInitializer());
            }
            return super.visitVariable(node, none);
        }

        @Override
        public Void visitAssignment(AssignmentTree node, Void none) {
            add(element(node.getVariable()), node.getExpression());
            return super.visitAssignment(node, none);
        }

        @Override
        public Void visitNewClass(NewClassTree node, Void none) {
            given(element(node), node.getArguments());
            return super.visitNewClass(node, none);
        }

        @Override
        public Void visitMethodInvocation(MethodInvocationTree node, Void none) {
            given(element(node), node.getArguments());
            if (node.getMethodSelect() instanceof MemberSelectTree select) {
                if (select.getIdentifier().contentEquals("add")) {
                    node.getArguments().forEach(argument -> add(element(select.getExpression()), argument));
                }
                for (ExpressionTree argument : node.getArguments()) {
                    if (argument instanceof MemberReferenceTree method) {
                        given(element(method), List.of(select.getExpression()));
                        if (method.getName().contentEquals("add")) {
                            add(element(method.getQualifierExpression()), select.getExpression());
                        }
                    } else if (argument instanceof LambdaExpressionTree lambda) {
                        lambda.getParameters().forEach(parameter -> add(element(parameter), select.getExpression()));
                    }
                }
            }
            return super.visitMethodInvocation(node, none);
        }

        private void given(Element called, List<? extends Tree> arguments) {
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
                                        .filter(part -> part.getSimpleName()
                                                .equals(method.getParameters()
                                                        .get(i)
                                                        .getSimpleName()))
                                        .forEach(part -> add(part.getAccessor(), arguments.get(i)));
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
