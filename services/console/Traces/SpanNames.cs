namespace Ecom.Console.Traces;

/// <summary>Formats the names in a trace so that they tell spans apart.</summary>
internal static class SpanNames
{
    /// <summary>Turns "ecom-feature-store" into "Feature store". The shop's own services keep their names.</summary>
    public static string Service(string name) =>
        name.StartsWith("ecom-", StringComparison.Ordinal) ? Format.Words(name["ecom-".Length..]) : name;

    /// <summary>Removes the namespace of a message type, and adds the path to a bare HTTP method.</summary>
    public static string Of(SpanResponse span) =>
        span.Name.StartsWith("Ecom.", StringComparison.Ordinal) ? span.Name.Split(':', 2)[^1]
        : span.Name.All(char.IsAsciiLetterUpper)
            && span.Attributes.TryGetProperty("url.full", out var url)
            && Uri.TryCreate(url.ToString(), UriKind.Absolute, out var address) ? $"{span.Name} {address.AbsolutePath}"
        : span.Name;
}
