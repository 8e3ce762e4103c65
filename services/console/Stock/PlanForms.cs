using System.Security.Cryptography;
using static Ecom.Console.Components.FormInput;

namespace Ecom.Console.Stock;

/// <summary>Checks and converts the input of the planning forms.</summary>
internal static class PlanForms
{
    private const int MaxQuantity = 1_000_000_000;

    public static void RequireQuantity(int? quantity, string subject = "The quantity") => Require(
        quantity is >= 1 and <= MaxQuantity,
        $"{subject} must be between 1 and {Format.Count(MaxQuantity)}, and a whole number.");

    public static void RequirePeriod(DateOnly? first, DateOnly? last) =>
        Require(first <= last, "Choose a first day, and a last day that is not before it.");

    /// <summary>Returns a readable id that is unique even if the name is not.</summary>
    public static string CreateId(string name) =>
        string.Concat(name.ToLowerInvariant().Take(60).Select(one => char.IsLetterOrDigit(one) ? one : '-'))
        + $"-{RandomNumberGenerator.GetHexString(6, lowercase: true)}";
}
