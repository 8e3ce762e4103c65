using Ecom.Api.Fraud;

namespace Ecom.Console.Fraud.Rules;

/// <summary>Describes an offer of new default rules.</summary>
internal static class OfferText
{
    extension(DefaultsOffer offer)
    {
        public bool IsOpen => offer.State is "offered" or "proposed";

        public bool IsInUse => offer.State is "current" or "accepted";

        public (string Title, string Description, IReadOnlyList<NamedRule> Rules)[] Groups =>
        [
            ("Kept", "Your own rules, and the defaults that you changed. Lists stay too.", offer.Kept),
            ("Added", "The new default rules.", offer.Added),
            ("Replaced", "The earlier defaults that you never changed. They will be disabled.", offer.Retired),
        ];
    }
}
