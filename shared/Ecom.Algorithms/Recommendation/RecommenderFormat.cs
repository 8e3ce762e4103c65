using System.Runtime.InteropServices;
using System.Text;
using Ecom.Algorithms.Recommendation.Methods;

namespace Ecom.Algorithms.Recommendation;

/// <summary>The binary form of a recommender: "ECRM", version, kind, item ids, then what the kind needs.</summary>
/// <remarks>Little-endian. Item ids are included, so an artefact is complete by itself.</remarks>
public static class RecommenderFormat
{
    private const uint Magic = 0x4D524345; // "ECRM"
    private const int Version = 1;

    /// <summary>Restores what <see cref="Write"/> wrote.</summary>
    /// <exception cref="InvalidDataException">
    /// The data has a different format, a newer version or an unknown kind, or is truncated.
    /// </exception>
    public static IRecommender Read(Stream stream)
    {
        using var reader = new BinaryReader(stream, Encoding.UTF8, leaveOpen: true);
        try
        {
            if (reader.ReadUInt32() != Magic)
            {
                throw new InvalidDataException("Not a recommender: the signature is missing.");
            }

            var version = reader.ReadInt32();
            if (version != Version)
            {
                throw new InvalidDataException($"Recommender format {version} is not known; this is {Version}.");
            }

            var kind = reader.ReadString();
            return ReadBody(kind, reader, ReadIds(reader));
        }
        catch (EndOfStreamException error)
        {
            throw new InvalidDataException("The recommender is cut short.", error);
        }
    }

    /// <summary>Writes a model, item ids included.</summary>
    public static void Write(this IRecommender recommender, Stream stream)
    {
        using var writer = new BinaryWriter(stream, Encoding.UTF8, leaveOpen: true);
        writer.Write(Magic);
        writer.Write(Version);
        writer.Write(recommender.Kind);
        WriteIds(writer, recommender.ItemIds);
        recommender.WriteBody(writer);
    }

    internal static void WriteIds(BinaryWriter writer, IReadOnlyList<string> ids)
    {
        writer.Write(ids.Count);
        foreach (var id in ids)
        {
            writer.Write(id);
        }
    }

    internal static IRecommender ReadBody(string kind, BinaryReader reader, string[] itemIds) => kind switch
    {
        // These two are built from baskets or other models, so they are not methods that can be tuned.
        CoPurchase.KindName => CoPurchase.ReadBody(reader, itemIds),
        Blend.KindName => Blend.ReadBody(reader, itemIds),
        _ => RecommenderMethods.Find(kind)?.Read(reader, itemIds)
            ?? throw new InvalidDataException($"No recommender is called '{kind}'."),
    };

    internal static void WriteMatrix(BinaryWriter writer, Interactions matrix)
    {
        WriteArray<int>(writer, matrix.Starts);
        WriteArray<int>(writer, matrix.Items);
        WriteArray<float>(writer, matrix.Weights);
    }

    internal static Interactions ReadMatrix(BinaryReader reader, int rowCount, int columnCount)
    {
        var starts = ReadArray<int>(reader, rowCount + 1L);
        var columns = ReadArray<int>(reader, starts[^1]);
        var rows = SparseRows.FindRows(starts);
        return Interactions.Create(rowCount, columnCount, rows, columns, ReadArray<float>(reader, starts[^1]));
    }

    internal static void WriteArray<T>(BinaryWriter writer, ReadOnlySpan<T> values)
        where T : unmanaged
    {
        writer.Write(values.Length);
        writer.Write(MemoryMarshal.AsBytes(values));
    }

    /// <exception cref="InvalidDataException">The array has an unexpected length.</exception>
    internal static T[] ReadArray<T>(BinaryReader reader, long expectedLength)
        where T : unmanaged
    {
        var length = reader.ReadInt32();
        if (length != expectedLength)
        {
            throw new InvalidDataException($"An array has {length} entries instead of {expectedLength}.");
        }

        var values = new T[length];
        reader.BaseStream.ReadExactly(MemoryMarshal.AsBytes(values.AsSpan()));
        return values;
    }

    internal static string[] ReadIds(BinaryReader reader)
    {
        var count = reader.ReadInt32();
        if (count < 0)
        {
            throw new InvalidDataException("The number of items is negative.");
        }

        // Grown as it is read: a damaged count must not allocate gigabytes before the end of the stream is seen.
        var ids = new List<string>(Math.Min(count, 65_536));
        for (var item = 0; item < count; item++)
        {
            ids.Add(reader.ReadString());
        }

        return [.. ids];
    }
}
