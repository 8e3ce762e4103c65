using System.Text.Json.Nodes;
using Ecom.Import.Sending;

namespace Ecom.Cli.Demo;

/// <summary>The unmodified responses of all services.</summary>
internal sealed record DemoSummary
{
    public required double Seconds { get; init; }

    /// <summary>The loaded history: events and, for a file, lines.</summary>
    public required ImportReport History { get; init; }

    /// <summary>The events that the simulator added to the history.</summary>
    public required ImportReport OnTop { get; init; }

    /// <summary>Whether the history is a file, to which the demo has added invented data.</summary>
    public bool IsImported { get; init; }

    /// <summary>Ingestion's totals of all events it has accepted.</summary>
    public required JsonNode? Ingestion { get; init; }

    /// <summary>The customer whose results are shown.</summary>
    public required string Customer { get; init; }

    public required JsonNode? Features { get; init; }

    /// <summary>The serving version of each model.</summary>
    public required IReadOnlyList<JsonNode> Champions { get; init; }

    /// <summary>The newest version of each model that has no champion; its verdict says why.</summary>
    public required IReadOnlyList<JsonNode> Challengers { get; init; }

    /// <summary>The reason why no fraud model could be trained; null if one was.</summary>
    public string? NoFraudModel { get; init; }

    public required JsonNode? Recommendations { get; init; }

    public required JsonNode? Profile { get; init; }

    /// <summary>The predictions for the customer; null if the shop has too little history.</summary>
    public required JsonNode? Predictions { get; init; }

    public required JsonNode? Segments { get; init; }

    public required IReadOnlyList<JsonNode> Forecasts { get; init; }

    public required IReadOnlyList<JsonNode> Rules { get; init; }

    public required IReadOnlyList<JsonNode> ReorderProposals { get; init; }

    public required IReadOnlyList<JsonNode> FraudAlerts { get; init; }

    /// <summary>Address of the console.</summary>
    public required Uri Console { get; init; }

    /// <summary>Address of the sample shop; null for imported data, whose sales must stay true.</summary>
    public Uri? SampleShop { get; init; }

    /// <summary>File with the keys in clear text; null for a remote installation.</summary>
    public required string? KeyFile { get; init; }
}
