using System.Buffers;
using System.Text;
using System.Text.RegularExpressions;
using Ecom.Recommendation.Products;

namespace Ecom.Recommendation.Cards;

/// <summary>A reason in one language, encoded as JSON apart from its values.</summary>
internal sealed partial class ReasonTemplate(string key, string text)
{
    // Several texts share a code, because programs choose their own texts by the codes that they know.
    private readonly byte[] _start = Encoding.UTF8.GetBytes(key.Split('_') switch
    {
        ["seen", var action] => $"{{\"code\":\"seen\",\"action\":\"{action}\",\"text\":\"",
        ["similar", "to"] => "{\"code\":\"goes_with\",\"substitute\":true,\"text\":\"",
        _ => $"{{\"code\":\"{key}\",\"text\":\"",
    });

    private readonly (string Text, byte[] Escaped)[] _parts =
        [.. Placeholder().Split(text).Where(part => part.Length > 0).Select(part => (part, ProductCard.Escape(part)))];

    public static IEnumerable<string> GetPlaceholders(string text) =>
        Placeholder().Matches(text).Select(match => match.Value);

    /// <summary>Writes the reason as a JSON object.</summary>
    public void Write(ArrayBufferWriter<byte> json, in ReasonValues values, string? language)
    {
        var other = values.Because is { } product ? ProductCard.Get(product, product.Facts) : null;
        var name = other?.GetName(language);
        json.Append(_start);
        foreach (var (part, escaped) in _parts)
        {
            if (part is "{together}" or "{of}")
            {
                json.AppendNumber(""u8, part == "{of}" ? values.Of : values.Together);
            }
            else
            {
                json.Append(part == "{productName}" ? name : part == "{segment}" ? values.Segment : escaped);
            }
        }

        json.Append("\""u8);
        if (other is not null)
        {
            json.AppendString(",\"productId\":"u8, other.Id);
            json.AppendString(",\"productName\":"u8, name);
        }

        if (values.Kind == ReasonKind.PopularInSegment)
        {
            json.AppendString(",\"segment\":"u8, values.Segment);
        }

        if (values.Kind == ReasonKind.BoughtTogether)
        {
            json.AppendNumber(",\"together\":"u8, values.Together);
            json.AppendNumber(",\"of\":"u8, values.Of);
        }

        json.Append("}"u8);
    }

    [GeneratedRegex(@"(\{[^{}]*\})")]
    private static partial Regex Placeholder();
}

/// <summary>A reason with the values for its text.</summary>
/// <param name="Kind">The reason.</param>
/// <param name="Because">The other product that it refers to, or null.</param>
/// <param name="Together">The number of baskets with both products.</param>
/// <param name="Of">The number of baskets with the other product.</param>
/// <param name="Segment">The escaped name of the visitor's segment.</param>
internal readonly record struct ReasonValues(
    ReasonKind Kind, Product? Because = null, int Together = 0, int Of = 0, byte[]? Segment = null);
