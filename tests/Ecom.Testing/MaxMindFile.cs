using System.Net;
using System.Text;
using System.Text.Json;

namespace Ecom.Testing;

/// <summary>Writes small IPv6 databases in MaxMind's format, with records of 24 bits.</summary>
public static class MaxMindFile
{
    private const int SeparatorBytes = 16;

    /// <summary>Returns a database that was built on 1 January 2026. Its networks must not overlap.</summary>
    public static byte[] Write(params (string Network, string Json)[] networks)
    {
        // A link is 0 for nothing, the number of a node, or the complement of an offset in the data.
        List<int> links = [0, 0];
        List<byte> data = [];
        foreach (var (text, json) in networks)
        {
            var network = IPNetwork.Parse(text);
            var own = network.BaseAddress.GetAddressBytes();
            byte[] address = [.. new byte[16 - own.Length], .. own];
            var at = address[0] >> 7;
            for (var bit = 1; bit < network.PrefixLength + (8 * (16 - own.Length)); bit++)
            {
                if (links[at] == 0)
                {
                    links[at] = links.Count / 2;
                    links.AddRange(0, 0);
                }

                at = (2 * links[at]) + ((address[bit / 8] >> (7 - (bit % 8))) & 1);
            }

            links[at] = ~data.Count;
            data.AddRange(Encode(JsonElement.Parse(json)));
        }

        var nodes = links.Count / 2;
        var metadata = $$"""
            {"binary_format_major_version": 2, "binary_format_minor_version": 0, "build_epoch": 1767225600,
             "database_type": "Test", "description": {}, "languages": [], "ip_version": 6, "node_count": {{nodes}},
             "record_size": 24}
            """;
        return
        [
            .. links.SelectMany(link =>
                ToBytes(link > 0 ? link : link == 0 ? nodes : nodes + SeparatorBytes + ~link, 3)),
            .. new byte[SeparatorBytes], .. data, 0xAB, 0xCD, 0xEF, .. "MaxMind.com"u8,
            .. Encode(JsonElement.Parse(metadata)),
        ];
    }

    private static byte[] Encode(JsonElement value, string? name = null) => (value.ValueKind, name) switch
    {
        (JsonValueKind.Object, _) =>
        [
            (byte)(0xE0 | value.GetPropertyCount()),
            .. value.EnumerateObject().SelectMany(one => Encode(one.Name).Concat(Encode(one.Value, one.Name))),
        ],
        (JsonValueKind.String, _) => Encode(value.GetString()!),
        (JsonValueKind.Array, _) => [0, 4],
        (JsonValueKind.Number, "build_epoch") => [4, 2, .. ToBytes(value.GetInt32(), 4)],
        (JsonValueKind.Number, "node_count") => [0xC4, .. ToBytes(value.GetInt32(), 4)],
        (JsonValueKind.Number, _) => [0xA2, .. ToBytes(value.GetInt32(), 2)],
        _ => [(byte)(value.GetBoolean() ? 1 : 0), 7],
    };

    private static byte[] Encode(string text) => [(byte)(0x40 | text.Length), .. Encoding.ASCII.GetBytes(text)];

    private static IEnumerable<byte> ToBytes(int number, int count) =>
        Enumerable.Range(1, count).Select(index => (byte)(number >> (8 * (count - index))));
}
