using System.Buffers.Binary;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using Ecom.Algorithms.Fraud;

namespace Ecom.Training.Data;

/// <summary>A payment of a <see cref="PaymentHistory"/>, with its labels.</summary>
internal sealed class Payment(PaymentLine line)
{
    public DateTimeOffset At { get; } = line.At;

    public long AtMs => At.ToUnixTimeMilliseconds();

    // As the serving side makes floats of the stored numbers.
    public float[] Values { get; set; } =
        Array.ConvertAll(line.Values!, value => value is { } number ? (float)number : float.NaN);

    public double Score { get; } = line.Score;

    public int Card { get; } = line.Card;

    public bool Refused { get; } = line.Refused;

    /// <summary>Oldest first: milliseconds since 1970 times two, and one for fraud.</summary>
    public long[] Labels { get; } = line.Labels.Count == 0
        ? []
        : [.. line.Labels.Select(label => (2 * label.At.ToUnixTimeMilliseconds()) + (label.Fraud ? 1 : 0))];

    public long LastLabelMs => Labels.Length == 0 ? 0 : Labels[^1] / 2;

    public bool HasLabelAt(long instantMs) => Labels.Length > 0 && Labels[0] / 2 <= instantMs;

    // Since when the newest labels that had arrived agree that it is fraud.
    public long FraudKnownMs(long instantMs)
    {
        var since = FraudTable.Never;
        foreach (var label in Labels.TakeWhile(label => label / 2 <= instantMs))
        {
            since = label % 2 == 1 ? Math.Min(since, label / 2) : FraudTable.Never;
        }

        return since;
    }

    public void AppendTo(IncrementalHash hash)
    {
        Span<byte> row = stackalloc byte[25];
        BinaryPrimitives.WriteInt64LittleEndian(row, At.UtcTicks);
        BinaryPrimitives.WriteInt32LittleEndian(row[8..], Card);
        BinaryPrimitives.WriteDoubleLittleEndian(row[12..], Score);
        BinaryPrimitives.WriteInt32LittleEndian(row[20..], Labels.Length);
        row[24] = Refused ? (byte)1 : (byte)0;
        hash.AppendData(row);
        hash.AppendData(MemoryMarshal.AsBytes(Values.AsSpan()));
        hash.AppendData(MemoryMarshal.AsBytes(Labels.AsSpan()));
    }

    // Whatever differs orders, so that only equal rows are in the order of their arrival.
    public static int Compare(Payment x, Payment y)
    {
        var order = x.At.CompareTo(y.At);
        order = order != 0 ? order : x.Card.CompareTo(y.Card);
        order = order != 0 ? order : x.Score.CompareTo(y.Score);
        order = order != 0 ? order : x.Values.AsSpan().SequenceCompareTo(y.Values);
        order = order != 0 ? order : x.Refused.CompareTo(y.Refused);
        return order != 0 ? order : x.Labels.AsSpan().SequenceCompareTo(y.Labels);
    }
}
