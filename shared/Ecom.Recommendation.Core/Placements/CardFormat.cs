using System.Buffers;
using Ecom.Recommendation.Cards;

namespace Ecom.Recommendation.Placements;

/// <summary>How the products of a response are presented. The default is English, without attributes.</summary>
/// <param name="Placement">Provides the attributes and the shop's own reason texts.</param>
/// <param name="Language">The normalised language tag, or null for the default names.</param>
internal readonly record struct CardFormat(Placement? Placement, string? Language)
{
    public void Write(ArrayBufferWriter<byte> json, ProductCard card) =>
        card.Write(json, Language, Placement?.Attributes ?? [], Placement?.EscapedAttributes ?? []);

    /// <summary>Returns the texts in this language, indexed by <see cref="ReasonKind"/>.</summary>
    public ReasonTemplate[] GetReasons()
    {
        var texts = Placement?.ReasonTexts ?? ReasonTexts.BuiltIn;
        return texts.Find(Language) ?? texts.Find(Placement?.Language) ?? texts.Find(ReasonTexts.DefaultLanguage)!;
    }
}
