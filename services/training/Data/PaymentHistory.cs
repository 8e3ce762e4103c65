using System.Buffers.Binary;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text;
using Ecom.Algorithms.Fraud;
using Ecom.Training.Tasks;

namespace Ecom.Training.Data;

/// <summary>Payments with their timestamped labels, in an order that does not depend on their arrival.</summary>
internal sealed record PaymentHistory
{
    private const int ReportInterval = 50_000;
    private const double MatureShare = 0.9;

    private readonly Payment[] _payments;
    private readonly float[] _values;

    private PaymentHistory(IReadOnlyList<string> names, List<Payment> payments, string source)
    {
        payments.Sort(Payment.Compare);
        _payments = [.. payments];
        var checksum = StartChecksum(names);
        _values = new float[(long)names.Count * _payments.Length];
        for (var at = 0; at < _payments.Length; at++)
        {
            _payments[at].AppendTo(checksum);
            _payments[at].Values.CopyTo(_values, at * names.Count);
            // The values have been copied, so release the original.
            _payments[at].Values = [];
        }

        Names = names;
        // The newest entry defines "now", so that the same rows produce the same model.
        NowMs = 1 + _payments.Max(payment => Math.Max(payment.AtMs, payment.LastLabelMs));
        All = KnownAt(NowMs);
        DataSet = new DataSet
        {
            Source = source,
            Rows = _payments.Length,
            Checksum = Convert.ToHexStringLower(checksum.GetHashAndReset()),
            From = _payments[0].At,
            To = _payments[^1].At,
        };
    }

    /// <summary>Whether each payment counts with its current label, however late that arrived.</summary>
    public bool HasHindsight { get; private init; }

    /// <summary>Names of the features in the order of a vector.</summary>
    public IReadOnlyList<string> Names { get; }

    /// <summary>The positions of the features that do not depend on labels.</summary>
    public required IReadOnlyList<int> Unlabelled { get; init; }

    /// <summary>
    /// The time after which an unlabelled payment counts as genuine, as configured in the fraud service.
    /// </summary>
    public required TimeSpan LabelMaturity { get; init; }

    /// <summary>Just after the newest payment or label, milliseconds since 1970.</summary>
    public long NowMs { get; private init; }

    /// <summary>All payments with their current labels.</summary>
    public FraudTable All { get; private init; }

    /// <summary>The number of payments that are known as fraud.</summary>
    public int Frauds => All.FraudKnownMs.Count(known => known != FraudTable.Never);

    /// <summary>Scores of the rules, in the order of <see cref="All"/>.</summary>
    public IReadOnlyList<double> RuleScores => Array.ConvertAll(_payments, payment => payment.Score);

    /// <summary>Numbers of the cards, in the order of <see cref="All"/>.</summary>
    public IReadOnlyList<int> Cards => Array.ConvertAll(_payments, payment => payment.Card);

    public DataSet DataSet { get; }

    /// <summary>Reads the header and the rows.</summary>
    /// <param name="lines">The lines.</param>
    /// <param name="source">The path that they are read from.</param>
    /// <param name="historyDays">The number of days to retain before the newest payment, or null for all.</param>
    /// <param name="report">Reports how many were read so far.</param>
    /// <param name="cancellation">Cancels the operation.</param>
    /// <exception cref="TrainingException">There are no payments, or a line is invalid.</exception>
    public static async Task<PaymentHistory> ReadAsync(
        IAsyncEnumerable<PaymentLine> lines,
        string source,
        int? historyDays,
        Action<int> report,
        CancellationToken cancellation)
    {
        var (header, payments) = await ReadLinesAsync(lines, source, report, cancellation);
        if (historyDays is { } days)
        {
            var first = payments.Max(payment => payment.At) - TimeSpan.FromDays(days);
            payments.RemoveAll(payment => payment.At < first);
        }

        var names = header.Names!.ToList();
        return new PaymentHistory(names, payments, source)
        {
            Unlabelled = [.. header.Unlabelled!.Select(name => names.IndexOf(name)).Where(at => at >= 0).Order()],
            LabelMaturity = TimeSpan.FromDays(header.LabelMaturityDays),
        };
    }

    /// <summary>
    /// Returns the payments before an instant with the labels that had arrived by then. Blocked payments are included
    /// only if they had a label.
    /// </summary>
    public FraudTable KnownAt(long instantMs)
    {
        if (HasHindsight)
        {
            var end = All.FirstAt(instantMs);
            var (values, times, labels) = (All.Rows(..end), All.AtMs[..end], All.FraudKnownMs[..end]);
            return All with { Values = values, AtMs = times, FraudKnownMs = labels };
        }

        var before = Array.FindIndex(_payments, payment => payment.AtMs >= instantMs);
        var kept = _payments.AsSpan(0, before < 0 ? _payments.Length : before).ToArray().Index()
            .Where(row => !row.Item.Refused || row.Item.HasLabelAt(instantMs))
            .ToArray();
        return new FraudTable
        {
            Names = Names,
            Values = GetValues([.. kept.Select(row => row.Index)]),
            AtMs = Array.ConvertAll(kept, row => row.Item.AtMs),
            FraudKnownMs = Array.ConvertAll(kept, row => row.Item.FraudKnownMs(instantMs)),
        };
    }

    /// <summary>Returns the history up to its last mature payment, as if no label had come late.</summary>
    /// <param name="maturity">
    /// The age from which a payment is mature, or null for the time within which most of its frauds became known.
    /// </param>
    public PaymentHistory WithHindsight(TimeSpan? maturity)
    {
        long[] delays =
        [
            .. All.FraudKnownMs.Zip(All.AtMs).Where(one => one.First != FraudTable.Never)
                .Select(one => Math.Max(0, one.First - one.Second)).Order(),
        ];
        var ageMs = (long)(maturity?.TotalMilliseconds
            ?? Math.Min(LabelMaturity.TotalMilliseconds, delays[(int)(MatureShare * delays.Length)]));
        var known = All.FraudKnownMs.Zip(All.AtMs, (label, at) => label == FraudTable.Never ? label : at);
        return this with
        {
            HasHindsight = true,
            NowMs = Math.Min(NowMs - ageMs, All.AtMs[^1] + 1),
            All = All with { FraudKnownMs = [.. known] },
        };
    }

    /// <summary>Limits the days for testing or calibration. With hindsight, each gets at most a quarter.</summary>
    public int LimitSpan(int days) =>
        HasHindsight ? (int)Math.Clamp((NowMs - All.AtMs[0]) / TimeSpan.MillisecondsPerDay / 4, 1, days) : days;

    private ReadOnlyMemory<float> GetValues(int[] rows)
    {
        var width = Names.Count;
        if (rows.Length == 0 || rows[^1] == rows.Length - 1)
        {
            return _values.AsMemory(0, rows.Length * width);
        }

        var values = new float[(long)rows.Length * width];
        for (var at = 0; at < rows.Length; at++)
        {
            _values.AsSpan(rows[at] * width, width).CopyTo(values.AsSpan(at * width));
        }

        return values;
    }

    private static IncrementalHash StartChecksum(IEnumerable<string> names)
    {
        var checksum = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        checksum.AppendData(Encoding.UTF8.GetBytes(string.Join('\0', names)));
        return checksum;
    }

    /// <summary>Returns the header and the payments, excluding blocked payments without a label.</summary>
    /// <exception cref="TrainingException">There are no payments, or a line is invalid.</exception>
    private static async Task<(PaymentLine Head, List<Payment> Payments)> ReadLinesAsync(
        IAsyncEnumerable<PaymentLine> lines, string source, Action<int> report, CancellationToken cancellation)
    {
        PaymentLine? header = null;
        var payments = new List<Payment>();
        await foreach (var line in lines.WithCancellation(cancellation))
        {
            if (header is null)
            {
                header = line is { Names.Count: > 0, Unlabelled: not null, LabelMaturityDays: > 0 }
                    ? line
                    : throw new TrainingException(
                        $"{source} does not begin with the names of the features: update the fraud service.");
            }
            else if (line.Values?.Length != header.Names!.Count)
            {
                throw new TrainingException($"Row {payments.Count + 2} of {source} has {line.Values?.Length ?? 0} "
                    + $"values for {header.Names.Count} names. Check the fraud service.");
            }
            else if (!line.Refused || line.Labels.Count > 0)
            {
                payments.Add(new Payment(line));
                if (payments.Count % ReportInterval == 0)
                {
                    report(payments.Count);
                }
            }
        }

        if (payments.Count == 0)
        {
            throw new TrainingException(
                $"There are no payments yet ({source}). Import a history that has payments, or send events first.");
        }

        return (header!, payments);
    }
}

/// <summary>A payment of a <see cref="PaymentHistory"/>, with its labels.</summary>
internal sealed class Payment(PaymentLine line)
{
    public DateTimeOffset At { get; } = line.At;

    public long AtMs => At.ToUnixTimeMilliseconds();

    // Converts the stored numbers to floats in the same way as the fraud service does.
    public float[] Values { get; set; } =
        Array.ConvertAll(line.Values!, value => value is { } number ? (float)number : float.NaN);

    public double Score { get; } = line.Score;

    public int Card { get; } = line.Card;

    public bool Refused { get; } = line.Refused;

    /// <summary>The labels, oldest first. Each is twice its Unix time in milliseconds, plus one for fraud.</summary>
    public long[] Labels { get; } = line.Labels.Count == 0
        ? []
        : [.. line.Labels.Select(label => (2 * label.At.ToUnixTimeMilliseconds()) + (label.Fraud ? 1 : 0))];

    public long LastLabelMs => Labels.Length == 0 ? 0 : Labels[^1] / 2;

    public bool HasLabelAt(long instantMs) => Labels.Length > 0 && Labels[0] / 2 <= instantMs;

    // Returns the time since which the labels received by the given instant have consistently indicated fraud.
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

    // Compares every field, so that only identical rows depend on arrival order.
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
