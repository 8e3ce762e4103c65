using Google.Protobuf;
using Google.Protobuf.Reflection;

namespace Ecom.Console.Otlp;

/// <summary>Counts the items of an export before it is parsed, because an empty one grows a hundredfold.</summary>
internal static class OtlpItems
{
    /// <summary>A request may have one item for this many bytes of its size limit. Real items are larger.</summary>
    public const int MinBytes = 16;

    public static int CountJson(ReadOnlySpan<byte> json) => json.Count((byte)'{');

    public static int CountProtobuf(byte[] bytes, int length, MessageDescriptor type)
    {
        using var input = new CodedInputStream(bytes, 0, length);
        return Count(input, length, type, input.RecursionLimit);
    }

    private static int Count(CodedInputStream input, long end, MessageDescriptor type, int levelsLeft)
    {
        var items = 0;
        while (input.Position < end && input.ReadTag() is not 0 and var tag)
        {
            var field = type.FindFieldByNumber(WireFormat.GetTagFieldNumber(tag));
            var hasLength = WireFormat.GetTagWireType(tag) == WireFormat.WireType.LengthDelimited;
            if (field is { FieldType: FieldType.Message } && hasLength && levelsLeft > 0)
            {
                var size = input.ReadLength();
                items += field.IsRepeated ? 1 : 0;
                items += Count(input, input.Position + size, field.MessageType, levelsLeft - 1);
            }
            else
            {
                input.SkipLastField();
            }
        }

        return items;
    }
}
