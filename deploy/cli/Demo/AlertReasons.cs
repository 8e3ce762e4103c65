using System.Text.Json.Nodes;

namespace Ecom.Cli.Demo;

/// <summary>The reasons of a fraud alert, for people to read.</summary>
internal static class AlertReasons
{
    private const string UnusualAmount = "amount_unusual";

    /// <summary>
    /// A rule and several features of the model compare the amount with what the customer paid before. They say nearly
    /// the same, so only the first of them is shown.
    /// </summary>
    public static string Of(JsonNode? reasons) => string.Join(
        "; ", reasons.Rows().DistinctBy(reason => TopicOf($"{reason["code"]}")).Select(reason => $"{reason["text"]}"));

    private static string TopicOf(string code) =>
        code.StartsWith("model:amount_over_customer_", StringComparison.Ordinal) ? UnusualAmount : code;
}
