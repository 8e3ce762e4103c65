using System.Runtime.InteropServices;
using Ecom.Algorithms.Fraud;
using Ecom.Features;
using Ecom.Features.Online;
using Ecom.Features.Payments;
using StackExchange.Redis;

namespace Ecom.Lab.Evaluate.Fraud;

/// <summary>
/// Replays a file through Redis as the fraud service does, and compares it with the in-memory replay.
/// </summary>
/// <remarks>
/// Payments are processed in groups whose members share no customer or terminal with each other or with a label that
/// arrives between them. So a single read before the group gives each payment exactly its earlier events.
/// </remarks>
/// <param name="file">The payments.</param>
/// <param name="connection">An empty Redis.</param>
/// <param name="model">Scores both vectors.</param>
internal sealed class OnlineReplay(TransactionFile file, ConnectionMultiplexer connection, FraudModel model)
{
    private const int MaxPayments = 200;
    private readonly EventClock _clock = new();

    /// <summary>Replays payments from the start of the file.</summary>
    /// <param name="count">The number of payments.</param>
    /// <param name="generation">A generation that is not used yet.</param>
    /// <param name="lost">A payment that never reaches Redis; null for none.</param>
    /// <param name="report">Receives progress every 5 %.</param>
    /// <param name="cancellation">Cancels the replay.</param>
    public async Task<OnlineResult> RunAsync(
        int count, int generation, int? lost, Action<string> report, CancellationToken cancellation)
    {
        var store = new RedisFeatureStore(
            connection.GetDatabase(), FraudFeatures.Set, "fraud", generation, _clock);
        var memory = new FeatureMemory(FraudFeatures.Set);
        var group = new Group();
        var (labelled, reported, result) = (0, 0, new OnlineResult());
        for (var at = 0; at < count; at++)
        {
            for (; file.AtMs[labelled] + (long)PaymentMatrix.LabelDelay.TotalMilliseconds <= file.AtMs[at]; labelled++)
            {
                group.AddLabel(PaymentMatrix.ToLabel(file, labelled));
            }

            var payment = PaymentMatrix.ToPayment(file, at);
            if (group.Payments.Count == MaxPayments || group.Overlaps(payment))
            {
                result = await PlayAsync(group, store, memory, lost, result, cancellation);
                group = new Group();
            }

            group.AddPayment(payment);
            if (at - reported >= count / 20)
            {
                reported = at;
                report($"online: {at:N0} of {count:N0} payments, {result.Differing:N0} vectors differ");
            }
        }

        return await PlayAsync(group, store, memory, lost, result, cancellation);
    }

    private async Task<OnlineResult> PlayAsync(
        Group group,
        RedisFeatureStore store,
        FeatureMemory memory,
        int? lost,
        OnlineResult result,
        CancellationToken cancellation)
    {
        var entities = group.Payments.Select(PaymentMatrix.GetEntities).ToArray();
        var read = await store.ReadAsync([.. entities.SelectMany(keys => keys)], cancellation);
        var (vectors, scores, position) = (0, 0, 0);
        foreach (var (payment, keys) in group.Payments.Zip(entities))
        {
            var online = new double[PaymentRisk.Names.Count];
            var offline = new double[PaymentRisk.Names.Count];
            PaymentRisk.Fill(payment, [.. read.Skip(position).Take(keys.Length)], online);
            PaymentRisk.Fill(payment, [.. keys.Select(memory.Find).OfType<EntityState>()], offline);
            position += keys.Length;
            vectors += Same(online, offline) ? 0 : 1;
            scores += Same([Score(online)], [Score(offline)]) ? 0 : 1;
        }

        foreach (var shopEvent in group.Events)
        {
            memory.Add(shopEvent);
        }

        _clock.Now = DateTimeOffset.FromUnixTimeMilliseconds(group.Events[^1].AtMs);
        await store.ApplyAsync(
            FraudFeatures.Set.Fold(
            [
                .. group.Events.Where(e => lost is not { } gone || e.Id != PaymentMatrix.ToPayment(file, gone).Id)
                    .Select(e => KeyValuePair.Create(e.Id, (IReadOnlyList<ShopEvent>)[e])),
            ]),
            cancellation);
        return result with
        {
            Compared = result.Compared + group.Payments.Count,
            Differing = result.Differing + vectors,
            DifferingScores = result.DifferingScores + scores,
            Groups = result.Groups + 1,
        };
    }

    private double Score(double[] vector)
    {
        var row = new float[PaymentMatrix.Width];
        PaymentMatrix.Select(vector, row);
        return model.Score(row);
    }

    private static bool Same(ReadOnlySpan<double> left, ReadOnlySpan<double> right) =>
        MemoryMarshal.AsBytes(left).SequenceEqual(MemoryMarshal.AsBytes(right));

    // A run of consecutive events in which no payment depends on an earlier event of the run.
    private sealed class Group
    {
        private readonly HashSet<EntityKey> _entities = [];

        /// <summary>In the order of time.</summary>
        public List<ShopEvent> Events { get; } = [];

        public List<ShopEvent> Payments { get; } = [];

        public bool Overlaps(ShopEvent payment) => PaymentMatrix.GetEntities(payment).Any(_entities.Contains);

        public void AddLabel(ShopEvent label)
        {
            Events.Add(label);
            _entities.UnionWith(PaymentMatrix.GetEntities(label));
        }

        public void AddPayment(ShopEvent payment)
        {
            AddLabel(payment);
            Payments.Add(payment);
        }
    }

    // Ids of applied messages are forgotten after a week of the file's time.
    private sealed class EventClock : TimeProvider
    {
        public DateTimeOffset Now { get; set; } = DateTimeOffset.UnixEpoch;

        public override DateTimeOffset GetUtcNow() => Now;
    }
}
