using System.Collections;
using Ecom.Training.Data;
using Ecom.Training.Tasks;

namespace Ecom.Training.DataChecks;

/// <summary>Checks a feed while a trainer reads it, so that the data is read once.</summary>
internal sealed class DataInspection(TrainingTask task, Action<IReadOnlyList<DataCheckResult>> report)
    : IDataInspection
{
    // A change that is this much older than the champion's data is the shop's normal state.
    private const int RecentDays = 14;

    private static readonly string[] _productFields = ["product id"];
    private static readonly string[] _orderFields = ["customer", "amount"];

    private readonly HashSet<string?> _products =
        [.. task.Catalogue.SelectMany(product => new[] { product.ProductId, product.GroupId })];

    private IReadOnlyList<string> _fields = _productFields;

    /// <summary>Passes the rows on, except those with unknown products, and checks them after the last one.</summary>
    /// <exception cref="TrainingException">A check failed.</exception>
    public async IAsyncEnumerable<T> InspectAsync<T>(IAsyncEnumerable<T> lines)
        where T : class
    {
        var (rows, unknown) = (new List<Observation>(), new List<T>());
        await foreach (var line in lines)
        {
            if (Observe(line) is { } row)
            {
                rows.Add(row);
                if (row.UnknownProduct is not null)
                {
                    unknown.Add(line);
                    continue;
                }
            }

            yield return line;
        }

        // The trainer explains an empty feed.
        if (rows.Count == 0)
        {
            yield break;
        }

        rows.Sort((x, y) => x.At.CompareTo(y.At));
        var isCovered = UnknownProductsCheck.IsCovered(rows);
        Check(rows, isCovered);
        foreach (var line in isCovered ? [] : unknown)
        {
            yield return line;
        }
    }

    private void Check(List<Observation> rows, bool isCovered)
    {
        var trained = task.Champion?.DataSet;
        var since = (trained?.To.UtcDateTime is { } to && to < rows[^1].At ? to : rows[^1].At).AddDays(-RecentDays);
        var isLossAccepted = FindAccepted(VolumeCheck.Name)?.Version > task.Champion?.Version;
        DataCheckResult[] results =
        [
            VolumeCheck.Run(rows, isLossAccepted ? null : trained, isCovered, task.StartedAt?.UtcDateTime),
            task.Catalogue.Count == 0
                ? UnknownProductsCheck.Skipped
                : UnknownProductsCheck.Run(rows, GetStart(UnknownProductsCheck.Name, since), isCovered),
            MissingValuesCheck.Run(rows, GetStart(MissingValuesCheck.Name, since), _fields),
            EventMixCheck.Run(ListRecent(EventMixCheck.Name), since),
            VisitorIdsCheck.Run(ListRecent(VisitorIdsCheck.Name), since),
        ];
        report(Array.ConvertAll(results, result => result with { CheckedTo = rows[^1].At }));
        var failures = results.Where(one => one.Status == DataCheckResult.Failed).Select(one => one.Message).ToArray();
        if (failures.Length > 0 && !task.IgnoreDataChecks)
        {
            throw new TrainingException($"The data failed its checks. {string.Join(' ', failures)} If the data is "
                + "right, train anyway (ignoreDataChecks).");
        }

        IEnumerable<Observation> ListRecent(string check)
        {
            var start = GetStart(check, since.AddDays(-VisitLoss.ReferenceDays));
            return rows.Where(row => row.At >= start);
        }
    }

    private AcceptedFailure? FindAccepted(string check) =>
        task.AcceptedFailures.FirstOrDefault(failure => failure.Name == check);

    // An accepted change is the shop's normal state, so the check starts again after it.
    private DateTime GetStart(string check, DateTime earliest) =>
        FindAccepted(check)?.CheckedTo is { } to && to >= earliest ? to.AddMilliseconds(1) : earliest;

    private Observation? Observe(object line)
    {
        switch (line)
        {
            case InteractionLine one:
                return Observe(one.At, one.Visitor, EventKind.Normalise(one.Kind), one.ProductId) with
                {
                    IsAnonymous = one.CustomerId is null,
                };
            case RatingLine one:
                return Observe(one.At, one.Visitor, EventKind.Review, one.ProductId);
            case OrderLine one:
                _fields = _orderFields;
                return new Observation(one.At.UtcDateTime, StableHash.Compute(one.Visitor), "order")
                {
                    Missing = ToBits([one.CustomerId is null, one.Amount == 0]),
                };
            case PaymentLine { Names: { } names }:
                _fields = names;
                return null;
            case PaymentLine { Values: { } values } one:
                return new Observation(one.At.UtcDateTime, (uint)one.Card, MissingValuesCheck.Payment)
                {
                    Missing = ToBits(Array.ConvertAll(values, value => value is null)),
                };
            default:
                return null;
        }
    }

    private Observation Observe(DateTimeOffset at, string visitor, string kind, string product) =>
        new(at.UtcDateTime, StableHash.Compute(visitor), kind)
        {
            UnknownProduct = task.Catalogue.Count == 0 || _products.Contains(product) ? null : product,

            // Scripts and templates send these in place of a missing value.
            Missing = product is "" or "undefined" or "null" or "None" or "NaN" or "(not set)" or "[object Object]"
                ? new BitArray(1, true) : null,
        };

    private static BitArray? ToBits(bool[] missing) => missing.Contains(true) ? new BitArray(missing) : null;
}
