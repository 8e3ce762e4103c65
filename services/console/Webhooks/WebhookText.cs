using Ecom.Console.Components;
using Ecom.Webhooks;

namespace Ecom.Console.Webhooks;

/// <summary>Puts a webhook's state and events into words.</summary>
internal static class WebhookText
{
    extension(Webhook webhook)
    {
        public (string Text, Tone Tone) Status =>
            webhook.DisabledReason is not null ? ("Disabled", Tone.Bad)
            : webhook.PausedUntil is not null ? ("Paused", Tone.Info)
            : ("Enabled", Tone.Good);

        public string Events =>
            webhook.Kinds.Length == 0 ? "All events" : string.Join(", ", webhook.Kinds.Select(Format.Words));
    }
}
