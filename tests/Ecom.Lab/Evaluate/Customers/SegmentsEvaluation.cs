using Ecom.Algorithms.Segmentation;

namespace Ecom.Lab.Evaluate.Customers;

/// <summary>
/// Runs k-means on the recency, frequency and monetary value of a shop's customers at the end of its last day. Reports
/// the worst inertia of ten seeds for each number of clusters, and the segments that the service would produce.
/// </summary>
internal sealed class SegmentsEvaluation(
    string path, int threads, int seed, Action<string> report, CancellationToken cancellation)
{
    private const int Seeds = 10;

    // The same value as in the service's trainer.
    private const int NewDays = 30;

    public EvaluationResult Run()
    {
        var rows = ReadCustomers();
        var points = RfmScaling.Fit(rows).Transform(rows);
        report($"{rows.Length:N0} customers with orders");
        var tried = Enumerable.Range(2, 7).Select(clusters => Measure(points, clusters)).ToList();

        var meter = new Meter();
        var model = SegmentModel.Train(rows, new SegmentModelOptions { NewDays = NewDays, Seed = seed });
        var labels = rows.ToLookup(row => model.Assign(row).Name);
        foreach (var segment in model.Segments.Where(segment => labels.Contains(segment.Name)))
        {
            RfmValues[] members = [.. labels[segment.Name]];
            report($"{segment.Name}: {members.Length:N0} customers; on average "
                + $"{members.Average(row => row.Frequency):F1} orders, "
                + $"the last {members.Average(row => row.RecencyDays):F0} and the first "
                + $"{members.Average(row => row.AgeDays ?? 0):F0} days ago, {members.Average(row => row.Monetary):N0} "
                + "spent");
        }

        tried.Add(new EvaluatedModel(
            "service",
            new Dictionary<string, double>
            {
                ["segments"] = labels.Count,
                ["smallest"] = labels.Min(members => members.Count()),
            },
            meter.WallSeconds,
            meter.CpuSeconds,
            0));
        return new EvaluationResult(Path.GetFileName(path), "service", tried);
    }

    private EvaluatedModel Measure(double[] points, int clusters)
    {
        var meter = new Meter();
        var fitted = new Clustering[Seeds];
        Parallel.For(
            0,
            Seeds,
            new ParallelOptions { MaxDegreeOfParallelism = threads, CancellationToken = cancellation },
            at => fitted[at] = KMeans.Fit(
                points, RfmScaling.Dimensions, new KMeansOptions { Clusters = clusters, Seed = seed + at }));
        var (wall, cpu) = (meter.WallSeconds / Seeds, meter.CpuSeconds / Seeds);
        var worst = fitted.MaxBy(one => one.Inertia)!;
        return new EvaluatedModel(
            $"k-means, {clusters} clusters",
            new Dictionary<string, double>
            {
                ["inertia"] = worst.Inertia,
                ["best inertia"] = fitted.Min(one => one.Inertia),
                ["silhouette"] = Silhouette.Mean(
                    points, RfmScaling.Dimensions, worst.Labels, points.Length / RfmScaling.Dimensions, seed),
            },
            wall,
            cpu,
            0)
        {
            Parameters = new Dictionary<string, double> { ["clusters"] = clusters, ["seeds"] = Seeds },
        };
    }

    private RfmValues[] ReadCustomers()
    {
        var lines = OnlineRetailFile.Read(path);
        var asOf = new DateTimeOffset(lines.Max(line => line.InvoiceDate).Date.AddDays(1), TimeSpan.Zero);
        var orders = lines.Where(line => line.CustomerId.Length > 0 && RetailSales.IsSale(line))
            .GroupBy(line => line.CustomerId)
            .SelectMany((customer, at) => customer.GroupBy(line => line.InvoiceNo).Select(invoice => new RfmOrder(
                at,
                new DateTimeOffset(invoice.Max(line => line.InvoiceDate), TimeSpan.Zero),
                (double)invoice.Sum(line => line.Quantity * line.UnitPrice))));
        RfmValues[] rows = [.. Rfm.Compute(orders, asOf)];
        return rows.Length > 0 ? rows : throw new SetupException($"{path}: no sale in it names its customer.");
    }
}
