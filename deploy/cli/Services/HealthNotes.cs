using System.Text.Json;
using System.Text.Json.Nodes;
using Ecom.Cli.Demo;

namespace Ecom.Cli.Services;

/// <summary>The notices in a <c>/health/ready</c> response, which a ready service can also report.</summary>
/// <param name="Rebuild">The progress of a rebuild; null if none is running.</param>
/// <param name="Jobs">Background work that is failing; null if none is.</param>
/// <param name="Warning">A problem with the installation that an operator should fix, or null.</param>
internal readonly record struct HealthNotes(string? Rebuild, string? Jobs, string? Warning)
{
    public static HealthNotes From(JsonNode? health)
    {
        var warning = Describe("currency") ?? Describe("timezone") ?? Describe("proxy")
            ?? Describe("postgres") ?? Describe("redis") ?? Describe("eviction") ?? Describe("lightgbm");
        return new HealthNotes(Describe("rebuild"), Describe("jobs"), warning);

        string? Describe(string name) =>
            (string?)health.Rows().FirstOrDefault(check => (string?)check["name"] == name)?["description"];
    }

    /// <summary>Parses a response. One that is not JSON has no notices.</summary>
    public static HealthNotes Parse(string health)
    {
        try
        {
            return From(JsonNode.Parse(health));
        }
        catch (JsonException)
        {
            return default;
        }
    }
}
