using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;
using Ecom.Algorithms.Evaluation;

namespace Ecom.Training.Data;

/// <summary>SHA-256 of interactions and their ids, by which a data set is recognised.</summary>
internal static class InteractionChecksum
{
    public static string Of(TimedInteraction[] events, string[] ids)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        foreach (var id in ids)
        {
            hash.AppendData(Encoding.UTF8.GetBytes(id));
            hash.AppendData([0]);
        }

        Span<byte> row = stackalloc byte[24];
        foreach (var one in events)
        {
            BinaryPrimitives.WriteInt64LittleEndian(row, one.At.UtcTicks);
            BinaryPrimitives.WriteInt32LittleEndian(row[8..], one.User);
            BinaryPrimitives.WriteInt32LittleEndian(row[12..], one.Item);
            BinaryPrimitives.WriteSingleLittleEndian(row[16..], one.Weight);
            BinaryPrimitives.WriteInt32LittleEndian(row[20..], one.Kind);
            hash.AppendData(row);
        }

        return Convert.ToHexStringLower(hash.GetHashAndReset());
    }
}
