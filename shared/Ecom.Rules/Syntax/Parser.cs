using System.Diagnostics.CodeAnalysis;

namespace Ecom.Rules.Syntax;

/// <summary>Parses the text form of a rule.</summary>
public sealed class Parser
{
    private static readonly Dictionary<string, ComparisonOperator> _comparisons = new()
    {
        ["=="] = ComparisonOperator.Equal,
        ["="] = ComparisonOperator.Equal,
        ["!="] = ComparisonOperator.NotEqual,
        ["<"] = ComparisonOperator.Less,
        ["<="] = ComparisonOperator.AtMost,
        [">"] = ComparisonOperator.Greater,
        [">="] = ComparisonOperator.AtLeast,
    };

    private static readonly HashSet<string> _keywords = ["and", "or", "not", "in", "true", "false", "list"];

    private readonly IReadOnlyList<Token> _tokens;
    private readonly RuleLimits _limits;
    private int _position;
    private int _depth;
    private int _nodes;

    private Parser(IReadOnlyList<Token> tokens, RuleLimits limits)
    {
        _tokens = tokens;
        _limits = limits;
    }

    private Token Current => _tokens[_position];

    /// <summary>Parses a rule without checking names or types. Invalid input never causes an exception.</summary>
    /// <param name="text">The text form.</param>
    /// <param name="limits">The limits on length, size and depth.</param>
    /// <param name="expression">The tree, if parsing succeeded.</param>
    /// <param name="error">The first error, if parsing failed.</param>
    public static bool TryParse(
        string text,
        RuleLimits limits,
        [NotNullWhen(true)] out Expression? expression,
        [NotNullWhen(false)] out Diagnostic? error)
    {
        ArgumentNullException.ThrowIfNull(text);
        ArgumentNullException.ThrowIfNull(limits);
        expression = null;
        if (text.Length > limits.Characters)
        {
            error = Diagnostic.At(
                new SourceSpan(0, text.Length, 1, 1), "too-expensive",
                $"The rule has {text.Length} characters, the limit is {limits.Characters}.");
            return false;
        }

        (var tokens, error) = new Lexer(text).Read();
        if (error is not null)
        {
            return false;
        }

        try
        {
            expression = new Parser(tokens, limits).ParseAll();
            return true;
        }
        catch (SyntaxException invalid)
        {
            error = invalid.Diagnostic;
            return false;
        }
    }

    /// <summary>
    /// Returns whether a name is valid for a feature: letters, digits and underscores, not starting with a digit, and
    /// not a keyword.
    /// </summary>
    public static bool IsFeatureName(string name) => Lexer.IsName(name) && !_keywords.Contains(name);

    private Expression ParseAll()
    {
        var expression = ParseOr();
        return Current.Kind == TokenKind.End ? expression : throw Unexpected("the end of the rule");
    }

    // "and" binds more tightly than "or", so the operands of "or" are parsed as "and" expressions.
    private Expression ParseOr() => ParseJunction(ParseAnd, "or", LogicalOperator.Or);

    private Expression ParseAnd() => ParseJunction(ParseInversion, "and", LogicalOperator.And);

    private Expression ParseJunction(Func<Expression> parseOperand, string word, LogicalOperator operation)
    {
        List<Expression> operands = [parseOperand()];
        while (TryConsume(word))
        {
            operands.Add(parseOperand());
        }

        return operands is [var only]
            ? only
            : Node(new Junction(operation, operands) { Span = operands[0].Span.To(operands[^1].Span) });
    }

    private Expression ParseInversion()
    {
        var start = Current.Span;
        if (!TryConsume("not"))
        {
            return ParseComparison();
        }

        var operand = ParseNested(ParseInversion);
        return Node(new Inversion(operand) { Span = start.To(operand.Span) });
    }

    private Expression ParseComparison()
    {
        var left = ParseSum();
        if (Current.Kind == TokenKind.Symbol && _comparisons.TryGetValue(Current.Value, out var operation))
        {
            _position++;
            var right = ParseSum();
            var comparison = Node(new Comparison(operation, left, right) { Span = left.Span.To(right.Span) });
            return Current.Kind == TokenKind.Symbol && _comparisons.ContainsKey(Current.Value)
                ? throw Error("Comparisons cannot be chained: write 'a < b and b < c'.")
                : comparison;
        }

        var isNegated = Current.Is("not") && _tokens[_position + 1].Is("in");
        _position += isNegated ? 1 : 0;
        return TryConsume("in") ? ParseMembership(left, isNegated) : left;
    }

    private Expression ParseMembership(Expression value, bool isNegated)
    {
        var isList = TryConsume("list");
        Expect("(");
        if (isList)
        {
            var name = Current.Kind == TokenKind.Text
                ? Consume().Value
                : throw Unexpected("the name of a list, in double quotes");
            return Node(new Membership(value, null, name, isNegated) { Span = value.Span.To(Expect(")")) });
        }

        List<Expression> items = [ParseLiteral()];
        while (TryConsume(","))
        {
            items.Add(ParseLiteral());
        }

        return Node(new Membership(value, items, null, isNegated) { Span = value.Span.To(Expect(")")) });
    }

    private Expression ParseLiteral()
    {
        var token = Current;
        var isNegative = token.Is("-") && _tokens[_position + 1].Kind == TokenKind.Number;
        return isNegative || token.Kind is TokenKind.Number or TokenKind.Text || token.Is("true") || token.Is("false")
            ? ParseUnary()
            : throw Unexpected("a number, a text, true or false");
    }

    private Expression ParseSum() =>
        ParseChain(ParseProduct, ("+", ArithmeticOperator.Add), ("-", ArithmeticOperator.Subtract));

    private Expression ParseProduct() =>
        ParseChain(ParseUnary, ("*", ArithmeticOperator.Multiply), ("/", ArithmeticOperator.Divide));

    private Expression ParseChain(
        Func<Expression> parseOperand,
        (string Symbol, ArithmeticOperator Operator) one,
        (string Symbol, ArithmeticOperator Operator) other)
    {
        var left = parseOperand();
        while (Current.Is(one.Symbol) || Current.Is(other.Symbol))
        {
            var operation = Consume().Is(one.Symbol) ? one.Operator : other.Operator;
            var right = parseOperand();
            left = Node(new Arithmetic(operation, left, right) { Span = left.Span.To(right.Span) });
        }

        return left;
    }

    private Expression ParseUnary()
    {
        var start = Current.Span;
        if (!TryConsume("-"))
        {
            return ParsePrimary();
        }

        if (Current.Kind == TokenKind.Number)
        {
            var number = Consume();
            return Node(new NumberLiteral(-number.Number) { Span = start.To(number.Span) });
        }

        var operand = ParseNested(ParseUnary);
        return Node(new Negation(operand) { Span = start.To(operand.Span) });
    }

    private Expression ParsePrimary()
    {
        if (TryConsume("("))
        {
            var inner = ParseNested(ParseOr);
            Expect(")");
            return inner;
        }

        var span = Current.Span;
        return Node(Current.Kind switch
        {
            TokenKind.Number => new NumberLiteral(Consume().Number) { Span = span },
            TokenKind.Text => new TextLiteral(Consume().Value) { Span = span },
            TokenKind.Name when Current.Value is "true" or "false" =>
                new BooleanLiteral(Consume().Is("true")) { Span = span },
            TokenKind.Name when Current.Value.ToLowerInvariant() is var word && _keywords.Contains(word) =>
                throw (word == Current.Value
                    ? Unexpected("a value")
                    : Error($"Write '{word}': keywords are in lower case.")),
            TokenKind.Name when _tokens[_position + 1].Is("(") => ParseCall(),
            TokenKind.Name => new FeatureReference(Consume().Value) { Span = span },
            _ => throw Unexpected("a value"),
        });
    }

    private Call ParseCall()
    {
        var name = Consume();
        Expect("(");
        var arguments = new List<Expression>();
        while (!Current.Is(")"))
        {
            if (arguments.Count > 0)
            {
                Expect(",");
            }

            arguments.Add(ParseNested(ParseOr));
        }

        return new Call(name.Value, arguments) { Span = name.Span.To(Expect(")")) };
    }

    private Expression ParseNested(Func<Expression> parse)
    {
        if (++_depth > _limits.Depth)
        {
            throw Error($"The rule is nested more than {_limits.Depth} deep, which is the limit.", "too-expensive");
        }

        var expression = parse();
        _depth--;
        return expression;
    }

    private Expression Node(Expression node) => ++_nodes <= _limits.Nodes
        ? node
        : throw Error($"The rule has more than {_limits.Nodes} parts, which is the limit.", "too-expensive");

    private Token Consume() => _tokens[_position++];

    private bool TryConsume(string word)
    {
        var isThere = Current.Is(word);
        _position += isThere ? 1 : 0;
        return isThere;
    }

    private SourceSpan Expect(string word) => Current.Is(word) ? Consume().Span : throw Unexpected($"'{word}'");

    private SyntaxException Unexpected(string expected)
    {
        var word = Current.Value.ToLowerInvariant();
        var hint = Current.Kind == TokenKind.Name && word != Current.Value && _keywords.Contains(word)
            ? $" Write '{word}': keywords are in lower case."
            : "";
        return Error($"Expected {expected}, but found {Current.Description}.{hint}");
    }

    private SyntaxException Error(string message, string code = "syntax") =>
        new(Diagnostic.At(Current.Span, code, message));

    /// <summary>Ends the parsing at the first error.</summary>
    private sealed class SyntaxException(Diagnostic diagnostic) : Exception(diagnostic.Message)
    {
        public Diagnostic Diagnostic => diagnostic;
    }
}
