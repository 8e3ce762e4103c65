using System.Runtime.InteropServices;

namespace Ecom.Algorithms.Customers;

/// <summary>A pair of customer models with a short and a long horizon.</summary>
/// <param name="Soon">The short-horizon model.</param>
/// <param name="Later">The long-horizon model.</param>
public sealed record PurchaseModels(CustomerModel Soon, CustomerModel Later)
{
    /// <summary>Returns the probabilities and mean spend without explanations, for bulk scoring.</summary>
    /// <param name="past">The customer's orders and visits.</param>
    /// <param name="nowMs">The start of the horizon, in Unix milliseconds.</param>
    /// <returns>Null before the first order.</returns>
    public PurchaseEstimate? Estimate(CustomerActivity past, long nowMs)
    {
        Span<float> row = stackalloc float[Math.Max(Soon.Width, Later.Width)];
        if (!CustomerRow.Fill(row, past.Orders, past.Visits, nowMs))
        {
            return null;
        }

        var (soon, (later, spend)) = (Soon.EstimateBuys(row[..Soon.Width]), Later.Estimate(row[..Later.Width]));
        return new PurchaseEstimate(soon, Math.Max(soon, later), spend);
    }

    /// <summary>Writes both, for <see cref="Read"/>.</summary>
    public void Write(Stream stream)
    {
        using var writer = new BinaryWriter(stream, System.Text.Encoding.UTF8, leaveOpen: true);
        foreach (var model in new[] { Soon, Later })
        {
            var bytes = model.ToBytes();
            writer.Write(bytes.Length);
            writer.Write(bytes);
        }
    }

    /// <summary>Reads what <see cref="Write"/> wrote.</summary>
    /// <exception cref="InvalidDataException">The data has a different format or is truncated.</exception>
    public static PurchaseModels Read(Stream stream)
    {
        using var reader = new BinaryReader(stream, System.Text.Encoding.UTF8, leaveOpen: true);
        try
        {
            return new PurchaseModels(Next(), Next());
        }
        catch (EndOfStreamException error)
        {
            throw new InvalidDataException("These purchase models are incomplete.", error);
        }

        CustomerModel Next()
        {
            var length = reader.ReadInt32();
            return length is > 0 and < 100_000_000 && reader.ReadBytes(length) is var bytes && bytes.Length == length
                ? CustomerModel.FromBytes(bytes)
                : throw new InvalidDataException("These purchase models are incomplete.");
        }
    }
}

/// <summary>A customer's predicted purchases, without explanations.</summary>
/// <param name="Soon">The probability of an order within the short horizon.</param>
/// <param name="Later">The probability of an order within the long horizon.</param>
/// <param name="MeanSpend">The expected spend within the long horizon.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct PurchaseEstimate(double Soon, double Later, double MeanSpend);
