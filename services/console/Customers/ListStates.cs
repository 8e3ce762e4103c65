using Ecom.Api.Profiling;
using Ecom.Console.Components;

namespace Ecom.Console.Customers;

/// <summary>How far an audience or a campaign has got.</summary>
internal static class ListStates
{
    extension(Audience audience)
    {
        /// <summary>Whether the condition has been applied to all customers.</summary>
        public bool IsReady => audience is { FilledAt: not null, IsUpdating: false };
    }

    extension(Campaign campaign)
    {
        public bool IsScheduled => campaign.Status == Campaign.Scheduled;

        public bool IsOpen => campaign.Status is Campaign.Scheduled or "running";

        public bool HasMembers => campaign is { FilledAt: not null, CancelledAt: null, IsFinal: false };

        public Tone Tone => campaign.Result?.Verdict switch
        {
            "gain" => Tone.Good,
            "loss" or "mixed" => Tone.Warning,
            _ => campaign.IsOpen ? Tone.Info : Tone.Neutral,
        };

        public string Outcome => campaign.Result?.Verdict switch
        {
            "too_few" => "Too small",
            var verdict => Format.Words(verdict ?? campaign.Status),
        };
    }
}
