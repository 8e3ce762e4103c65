using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Text;

namespace Ecom.UnitTests.Tidy;

/// <summary>Pages, messages and comments use everyday English: a rare word costs every reader time.</summary>
public sealed class WordingTests
{
    private const RegexOptions Options =
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.Compiled;

    // A regular expression, and what to write instead.
    private static readonly (Regex Word, string Instead)[] _stilted =
    [
        Word("anew", "again"),
        Word("foret(old|ells?)", "predicted, predicts"),
        Word("begin of", "start of"),
        Word("obligatory", "required"),
        Word(@"in clear(?!\W+text)", "in clear text"),
        Word("mend(s|ed|ing)?", "correct, fix"),
        Word("weightiest", "strongest"),
        Word("yard-sticks?", "reference"),
        Word("beside", "next to, besides, compared with"),
        Word("(and|or) the like", "such as …, etc."),
        Word("one's own", "your own"),
        Word("who (sends|comes)", "whoever, the client that"),
        Word("(is|are) no (number|date|text|draft|JSON|whole|valid)", "is not a"),
        Word(@"([0-9]+|one|two) (bytes?|rows?|entry|entries|lines?|values?|claims?) an? [a-z]+", "per"),
        Word("(?-i:he|him|his|she|hers?)", "they, them, their"),
    ];

    // StockToldAt is a field of a message, and columns are named after it.
    private static readonly (Regex Word, string Instead)[] _stiltedInCode =
    [
        Word("(?<!stocks? )told(?! (apart|at|stock))", "given, sent, entered, reported"),
        Word("(the|its|their) begin", "start"),
        Word("(only|for|by) who(?! they)", "whoever, those who"),
    ];

    private static readonly (Regex Word, string Instead)[] _stiltedInNames =
    [
        .. _stiltedInCode,
        Word("anew", "again"),
        Word("foret(old|ells?)", "predicted, predicts"),
        Word("^(?-i:Who) [a-z]+", "whoever"),
    ];

    [Fact]
    public void No_page_message_or_comment_has_a_stilted_word() => Guard.Holds(
    [
        .. SourceFile.All.SelectMany(InCode),
        .. new[] { "*.md", "*.razor" }
            .SelectMany(pattern => Repository.FilesBelow(Repository.Root, pattern))
            .SelectMany(page => Stilted(_stilted, page, 1, Repository.Read(page))),
    ]);

    [Theory]
    [InlineData("// Lists are made anew.")]
    [InlineData("/// <summary>Reasons, weightiest first.</summary>\nclass C;")]
    [InlineData("class C { string error = \"Obligatory: the product.\"; }")]
    [InlineData("class C { string Error(int id) => $\"Ask the customer {id} for his address.\"; }")]
    [InlineData("// Null if the stock was not told.")]
    [InlineData("// Only who consented is in.")]
    [InlineData("record Told(int Stock);")]
    [InlineData("class C { void Who_guesses_keys_has_to_wait() { } }")]
    [InlineData("class C { void MakeAnew() { } }")]
    public void A_stilted_word_is_caught(string source) =>
        Assert.Single(InCode(new SourceFile("services/planted/Planted.cs", source)));

    [Theory]
    [InlineData("// Source: He et al., WWW 2017. Lists are made again, 8 bytes per entry, next to the others.")]
    [InlineData("class C { void Mend(string beside) => Mend(beside); }")]
    [InlineData("record C(int StockToldAt, string Who); // Who pays is told apart from who orders.")]
    public void Everyday_words_and_names_in_code_pass(string source) =>
        Assert.Empty(InCode(new SourceFile("services/planted/Planted.cs", source)));

    // What tests send is data, and this file has the words themselves.
    private static IEnumerable<string> InCode(SourceFile file)
    {
        var comments = file.Syntax.DescendantTrivia().Where(IsComment)
            .Select(trivia => (trivia.FullSpan, Text: trivia.ToFullString()));
        var texts = file.Path.StartsWith("tests/", StringComparison.Ordinal)
            ? []
            : file.Syntax.DescendantTokens().Where(IsText).Select(token => (FullSpan: token.Span, token.Text));
        var names = file.Syntax.DescendantTokens().Where(token => token.IsKind(SyntaxKind.IdentifierToken))
            .DistinctBy(token => token.Text).Select(token => (FullSpan: token.Span, Text: WordsOf(token.Text)));
        return Find([.. _stilted, .. _stiltedInCode], [.. comments, .. texts]).Concat(Find(_stiltedInNames, names));

        IEnumerable<string> Find(
            (Regex Word, string)[] words, IEnumerable<(TextSpan FullSpan, string Text)> places) =>
            places.Where(found => Array.Exists(words, word => word.Word.IsMatch(found.Text)))
                .SelectMany(found => Stilted(words, file.Path, LineOf(file, found.FullSpan), found.Text));
    }

    private static string WordsOf(string name) => Regex.Replace(name, "_|(?<=[a-z])(?=[A-Z])", " ");

    private static int LineOf(SourceFile file, TextSpan span) =>
        file.Syntax.SyntaxTree.GetLineSpan(span).StartLinePosition.Line + 1;

    private static IEnumerable<string> Stilted(
        (Regex Word, string Instead)[] words, string path, int firstLine, string text) =>
        from stilted in words
        from Match match in stilted.Word.Matches(text)
        select $"{path}:{firstLine + text.AsSpan(0, match.Index).Count('\n')}: \"{match.Value}\"; write: "
            + stilted.Instead;

    private static bool IsComment(SyntaxTrivia trivia) =>
        trivia.Kind() is SyntaxKind.SingleLineCommentTrivia or SyntaxKind.MultiLineCommentTrivia
            or SyntaxKind.SingleLineDocumentationCommentTrivia or SyntaxKind.MultiLineDocumentationCommentTrivia;

    private static bool IsText(SyntaxToken token) =>
        token.Kind() is SyntaxKind.StringLiteralToken or SyntaxKind.InterpolatedStringTextToken
            or SyntaxKind.SingleLineRawStringLiteralToken or SyntaxKind.MultiLineRawStringLiteralToken;

    private static (Regex Word, string Instead) Word(string pattern, string instead) =>
        (new Regex($@"(?<![\w-])({pattern})(?![\w-])", Options), instead);
}
