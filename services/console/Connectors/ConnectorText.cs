using Ecom.Api.Ingestion;
using Ecom.Console.Components;

namespace Ecom.Console.Connectors;

/// <summary>Puts the states of connectors and their holds into words.</summary>
internal static class ConnectorText
{
    extension(ConnectorResponse connector)
    {
        public VendorGuide Guide => VendorGuide.All.Single(guide => guide.Vendor == connector.Vendor);

        public bool IsPaused => connector.Status == "paused";

        public (string Text, Tone Tone) State => connector.Status switch
        {
            "connected" => ("Connected", Tone.Good),
            "loading" => ("Loading history", Tone.Info),
            "waiting" => ("No webhook yet", Tone.Info),
            "incomplete" => ("Not set up", Tone.Warning),
            "attention" => ("Needs attention", Tone.Bad),
            _ => ("Paused", Tone.Neutral),
        };
    }

    extension(OrderHold hold)
    {
        public (string Text, Tone Tone) Status => hold.State switch
        {
            "holding" => ("Not held yet", hold.Detail is null ? Tone.Info : Tone.Bad),
            "held" => ("Put on hold", Tone.Warning),
            "releasing" => ("Not released yet", hold.Detail is null ? Tone.Info : Tone.Bad),
            "released" => ("Released", Tone.Good),
            _ => ("Not held", Tone.Bad),
        };
    }
}

/// <summary>What a person enters to give a connector access to an API.</summary>
public sealed class ApiCredentials
{
    public string? Url { get; set; }

    public string? ApiKey { get; set; }

    public string? ApiSecret { get; set; }
}
