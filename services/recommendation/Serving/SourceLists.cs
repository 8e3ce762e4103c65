using System.Buffers;
using System.Text.Json;
using Ecom.Recommendation.Cards;
using Ecom.Recommendation.Placements;
using Ecom.Recommendation.Products;
using Ecom.Recommendation.Visitors;

namespace Ecom.Recommendation.Serving;

/// <summary>Describes a product's place in a list for an explanation.</summary>
internal static class SourceLists
{
    /// <summary>Creates the entry for a list, with the reason that the response would give.</summary>
    public static SourceList Create(
        Product product,
        ListSource source,
        int at,
        int length,
        float? score,
        Product? because,
        VisitorState state,
        (int Together, int Of) counts = default,
        string? segment = null,
        ReasonKind? kind = null,
        bool isFromEvents = false)
    {
        var candidate = new Candidate { Product = product, Source = source, Because = because, Reason = kind };
        ((candidate.Together, candidate.AnchorBaskets), candidate.IsFromEvents) = (counts, isFromEvents);
        var reason = Reasons.Choose(candidate, state, ProductCard.Escape(segment ?? ""), [], DateTimeOffset.MaxValue);
        var json = new ArrayBufferWriter<byte>();
        default(CardFormat).GetReasons()[(int)reason.Kind].Write(json, reason, language: null);
        return new SourceList
        {
            List = PlacementSources.GetName(source),
            Rank = at + 1,
            Length = length,
            Score = score,
            Reason = JsonSerializer.Deserialize<Reason>(json.WrittenSpan, JsonSerializerOptions.Web)!,
        };
    }
}
