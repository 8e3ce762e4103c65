using System.Buffers;
using System.Text;

namespace Ecom.Ingestion.Events;

/// <summary>
/// Builds a multi-event message from the JSON of each event, which the raw log already needs, to avoid serializing
/// twice.
/// </summary>
internal static class ManyEventsJson
{
    /// <summary>Writes the JSON of a message whose only property is a list.</summary>
    /// <param name="property">The property's name, which must not need escaping.</param>
    /// <param name="events">The JSON of each event, in order.</param>
    public static byte[] Write(string property, IEnumerable<byte[]> events)
    {
        var json = new ArrayBufferWriter<byte>(64 * 1024);
        json.Write(Encoding.UTF8.GetBytes($$"""{"{{property}}":["""));
        var isFirst = true;
        foreach (var one in events)
        {
            json.Write(isFirst ? [] : ","u8);
            json.Write(one);
            isFirst = false;
        }

        json.Write("]}"u8);
        return json.WrittenSpan.ToArray();
    }
}
