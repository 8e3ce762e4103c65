namespace Ecom.Rules.Checking;

/// <summary>The number and types of a function's arguments, and its result type.</summary>
internal enum Signature
{
    /// <summary>Takes one number and returns a number.</summary>
    Number,

    /// <summary>Takes two or more numbers and returns a number.</summary>
    Numbers,

    /// <summary>Takes a text and returns a number.</summary>
    TextToNumber,

    /// <summary>Takes two texts and returns a boolean.</summary>
    Texts,

    /// <summary>Takes a value of any type and returns a boolean.</summary>
    Anything,

    /// <summary>Takes two or more values of one type and returns that type.</summary>
    Alike,

    /// <summary>Takes a condition and two values of one type, and returns that type.</summary>
    Choice,
}

/// <summary>A function that rules can call.</summary>
/// <param name="Name">The function name.</param>
/// <param name="Signature">The argument and result types.</param>
/// <param name="Cost">The cost of a call, excluding its arguments.</param>
/// <param name="Compute">Computes a function of one number.</param>
internal sealed record Function(string Name, Signature Signature, int Cost, Func<double, double>? Compute = null)
{
    private static readonly Dictionary<string, Function> _all = new[]
    {
        new Function("abs", Signature.Number, 1, Math.Abs),
        new Function("floor", Signature.Number, 1, Math.Floor),
        new Function("ceil", Signature.Number, 1, Math.Ceiling),
        new Function("round", Signature.Number, 1, value => Math.Round(value, MidpointRounding.AwayFromZero)),
        new Function("sqrt", Signature.Number, 2, Math.Sqrt),
        new Function("log", Signature.Number, 4, Math.Log),
        new Function("min", Signature.Numbers, 1),
        new Function("max", Signature.Numbers, 1),
        new Function("length", Signature.TextToNumber, 1),
        new Function("starts_with", Signature.Texts, 3),
        new Function("ends_with", Signature.Texts, 3),
        new Function("contains", Signature.Texts, 20),
        new Function("is_missing", Signature.Anything, 1),
        new Function("coalesce", Signature.Alike, 1),
        new Function("if", Signature.Choice, 1),
    }.ToDictionary(function => function.Name, StringComparer.Ordinal);

    public static IEnumerable<string> Names => _all.Keys;

    public static Function? Find(string name) => _all.GetValueOrDefault(name);
}
