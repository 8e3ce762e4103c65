using Ecom.Console.Components;

namespace Ecom.Console.Connectors;

/// <summary>A connector, as ingestion describes it.</summary>
public sealed record Connector(
    string ConnectorId,
    string Vendor,
    string Status,
    string? Url,
    bool CashOnDelivery,
    long Pending,
    long Failed,
    ConnectorWebhooks Webhooks,
    ConnectorPull? Pull,
    bool HoldOrders = false,
    string? HoldError = null)
{
    public VendorGuide Guide => VendorGuide.All.Single(guide => guide.Vendor == Vendor);

    public bool IsPaused => Status == "paused";

    public (string Text, Tone Tone) State => Status switch
    {
        "connected" => ("Connected", Tone.Good),
        "loading" => ("Loading history", Tone.Info),
        "waiting" => ("No webhook yet", Tone.Info),
        "incomplete" => ("Not set up", Tone.Warning),
        "attention" => ("Needs attention", Tone.Bad),
        _ => ("Paused", Tone.Neutral),
    };
}

/// <summary>The state of a connector's webhooks.</summary>
public sealed record ConnectorWebhooks(string Url, bool HasSecret, DateTimeOffset? LastReceivedAt, string? Error);

/// <summary>The state of a connector's pulls.</summary>
public sealed record ConnectorPull(
    bool Running,
    long Objects,
    DateTimeOffset? FinishedAt,
    DateTimeOffset? NextAt,
    string? Error,
    IReadOnlyList<string> Warnings);

/// <summary>An order that was flagged for fraud, and its state in the shop.</summary>
public sealed record OrderHold(
    string OrderId, string State, string? Detail, DateTimeOffset ChangedAt, DateTimeOffset? NextAt)
{
    public (string Text, Tone Tone) Status => State switch
    {
        "holding" => ("Not held yet", Detail is null ? Tone.Info : Tone.Bad),
        "held" => ("Put on hold", Tone.Warning),
        "releasing" => ("Not released yet", Detail is null ? Tone.Info : Tone.Bad),
        "released" => ("Released", Tone.Good),
        _ => ("Not held", Tone.Bad),
    };
}

/// <summary>What a person enters to give a connector access to an API.</summary>
public sealed class ApiCredentials
{
    public string? Url { get; set; }

    public string? ApiKey { get; set; }

    public string? ApiSecret { get; set; }
}
