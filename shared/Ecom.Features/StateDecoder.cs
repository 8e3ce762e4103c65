using System.Globalization;
using System.Text;

namespace Ecom.Features;

/// <summary>Reads the fields that <see cref="StateCodec"/> writes back into a state.</summary>
internal static class StateDecoder
{
    /// <summary>
    /// Decodes one stored field from UTF-8. A read decodes hundreds of fields, so they are not converted to strings.
    /// </summary>
    /// <remarks>After the last field, call <see cref="EntityState.Prune"/> to drop expired data.</remarks>
    /// <exception cref="FormatException">The field is not one that <see cref="StateCodec"/> writes.</exception>
    public static void Decode(EntityState state, ReadOnlySpan<byte> name, ReadOnlySpan<byte> value)
    {
        if (name[..1].SequenceEqual("~"u8))
        {
            if (name.SequenceEqual("~newest"u8))
            {
                state.AdvanceTo(Number(value));
            }
            else if (name.StartsWith("~link:m:"u8))
            {
                state.Link(Encoding.UTF8.GetString(name[StateCodec.LinkHead.Length..]), Number(value));
            }
            else if (!name.SequenceEqual("~size"u8))
            {
                throw NotAField(name);
            }
        }
        else
        {
            DecodePartial(state, name, value);
        }
    }

    private static void DecodePartial(EntityState state, ReadOnlySpan<byte> field, ReadOnlySpan<byte> value)
    {
        var colon = field.IndexOf((byte)':');
        if (colon < 0 || colon + 1 >= field.Length)
        {
            throw NotAField(field);
        }

        var slot = state.Set.FindSlot(state.Kind, field[..colon]);
        if (slot < 0)
        {
            return;
        }

        var partial = state.GetOrAddPartial(slot);
        var rest = field[Math.Min(colon + 3, field.Length)..];
        switch (field[colon + 1])
        {
            case (byte)'n':
                partial.AddCount(ParseTile(rest), Number(value));
                break;
            case (byte)'s':
                partial.AddSum(ParseTile(rest), Number(value));
                break;
            case (byte)'x':
                partial.UpdateMax(ParseTile(rest), Number(value));
                break;
            case (byte)'m':
                partial.AddMember(Encoding.UTF8.GetString(rest), Number(value));
                break;
            case (byte)'t':
                partial.AdvanceTo(Number(value));
                break;
            case (byte)'z':
                partial.UpdateLast(Register.Decode(value));
                break;
            default:
                throw NotAField(field);
        }
    }

    private static Tile ParseTile(ReadOnlySpan<byte> text) =>
        text.Length > 1 && Retention.Letters.IndexOf((char)text[0], StringComparison.Ordinal) is var level and >= 0
            ? new Tile((TileLevel)level, Number(text[1..]))
            : throw new FormatException($"Not a tile: '{Encoding.UTF8.GetString(text)}'.");

    private static long Number(ReadOnlySpan<byte> text) => long.Parse(text, CultureInfo.InvariantCulture);

    private static FormatException NotAField(ReadOnlySpan<byte> field) =>
        new($"Not a field of a feature state: '{Encoding.UTF8.GetString(field)}'.");
}
