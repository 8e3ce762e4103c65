using System.Buffers;
using System.Buffers.Text;

namespace Ecom.Recommendation.Cards;

/// <summary>Joins JSON that is already encoded. Nothing is escaped here.</summary>
internal static class JsonFragments
{
    private const int MaxNumberLength = 11;

    public static void Append(this ArrayBufferWriter<byte> json, ReadOnlySpan<byte> fragment)
    {
        fragment.CopyTo(json.GetSpan(fragment.Length));
        json.Advance(fragment.Length);
    }

    public static void AppendString(
        this ArrayBufferWriter<byte> json, ReadOnlySpan<byte> prefix, ReadOnlySpan<byte> escaped)
    {
        var length = prefix.Length + escaped.Length + 2;
        var target = json.GetSpan(length);
        prefix.CopyTo(target);
        escaped.CopyTo(target[(prefix.Length + 1)..]);
        target[prefix.Length] = target[length - 1] = (byte)'"';
        json.Advance(length);
    }

    public static void AppendNumber(this ArrayBufferWriter<byte> json, ReadOnlySpan<byte> prefix, int number)
    {
        json.Append(prefix);
        Utf8Formatter.TryFormat(number, json.GetSpan(MaxNumberLength), out var length);
        json.Advance(length);
    }
}
