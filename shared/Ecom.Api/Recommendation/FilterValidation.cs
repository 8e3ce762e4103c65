using Ecom.Rules.Syntax;

namespace Ecom.Api.Recommendation;

/// <summary>The result of checking a filter expression.</summary>
/// <param name="Errors">The first error, or none if the expression is valid.</param>
/// <param name="Warnings">Likely mistakes, such as an attribute that no product has.</param>
/// <param name="Matching">
/// The number of matching products on sale, counting a group once; null if it depends on the product on the page.
/// </param>
public sealed record FilterValidation(FilterError[] Errors, string[] Warnings, int? Matching);

/// <summary>Why a filter is invalid.</summary>
/// <param name="Code">A stable code, such as syntax, type, unknown-feature, too-expensive or confidential.</param>
/// <param name="Message">What is wrong, and how to correct it.</param>
/// <param name="Line">The line of the error in the expression, starting at 1.</param>
/// <param name="Column">The column of the error, starting at 1.</param>
public sealed record FilterError(string Code, string Message, int Line = 1, int Column = 1)
{
    public static FilterError From(Diagnostic error) => new(error.Code, error.Message, error.Line, error.Column);

    public override string ToString() => $"Line {Line}, column {Column}: {Message}";
}
