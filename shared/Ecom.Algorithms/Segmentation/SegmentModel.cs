using System.Text.Json;

namespace Ecom.Algorithms.Segmentation;

/// <summary>Segments of customers by recency, frequency and money: scaling, centres and names.</summary>
/// <remarks>k-means on z-scores of log1p; the number of segments by silhouette. Deterministic for a seed.</remarks>
public sealed record SegmentModel
{
    /// <summary>The feature scaling.</summary>
    public required RfmScaling Scaling { get; init; }

    /// <summary>The segments; empty when there were no customers.</summary>
    public required IReadOnlyList<Segment> Segments { get; init; }

    /// <summary>
    /// The days after the first order during which a customer is in the <see cref="SegmentNames.New"/> segment. If
    /// null, that segment is assigned like any other.
    /// </summary>
    public int? NewDays { get; init; }

    /// <summary>
    /// The days without an order after which a customer is overdue. If null, customers are assigned by the nearest
    /// centre instead of by <see cref="SegmentRules"/>.
    /// </summary>
    public int? LapsedDays { get; init; }

    /// <summary>The clusters that k-means found, or null if they are the segments.</summary>
    public IReadOnlyList<Segment>? Clusters { get; init; }

    /// <summary>The quality of each number of segments that was tried.</summary>
    public required IReadOnlyList<SegmentChoice> Choices { get; init; }

    /// <summary>Learns segments. Fewer distinct customers than segments give as many as there are.</summary>
    /// <param name="rows">One row per customer.</param>
    /// <param name="options">Settings.</param>
    public static SegmentModel Train(IReadOnlyCollection<RfmValues> rows, SegmentModelOptions options)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(options.MinSegments, 2, nameof(options));
        ArgumentOutOfRangeException.ThrowIfLessThan(options.MaxSegments, options.MinSegments, nameof(options));
        ArgumentOutOfRangeException.ThrowIfGreaterThan(options.MaxSegments, SegmentNames.MaximumCount, nameof(options));

        var scaling = RfmScaling.Fit(rows);
        var points = scaling.Transform(rows);
        var fitted = Enumerable.Range(options.MinSegments, options.MaxSegments - options.MinSegments + 1)
            .Select(count => Try(points, count, options))
            .ToArray();
        var best = fitted.MaxBy(one => one.Choice.Silhouette);
        var names = SegmentNames.Assign(best.Clustering.Centroids);
        var model = new SegmentModel
        {
            Scaling = scaling,
            Segments =
            [
                .. names.Select((name, at) => new Segment(
                    name, best.Clustering.Centroids[at], best.Clustering.Labels.Count(label => label == at))),
            ],
            Choices = [.. fitted.Select(one => one.Choice)],
        };
        return options.NewDays is { } days && rows.Count > 0 ? ApplyRules(model, rows, days) : model;
    }

    /// <summary>Reads what <see cref="Write"/> wrote.</summary>
    /// <exception cref="InvalidDataException">Not such a model.</exception>
    public static SegmentModel Read(Stream stream)
    {
        try
        {
            var model = JsonSerializer.Deserialize<SegmentModel>(stream);
            return model is not null && IsValid(model)
                ? AddMissingSegments(model)
                : throw new InvalidDataException("The segment model has wrong shapes.");
        }
        catch (JsonException malformed)
        {
            throw new InvalidDataException("Not a segment model.", malformed);
        }
    }

    /// <summary>Writes the model as JSON (UTF-8).</summary>
    public void Write(Stream stream) => JsonSerializer.Serialize(stream, this);

    /// <summary>Returns a customer's segment. Without signals, it follows from their orders alone.</summary>
    /// <exception cref="InvalidOperationException">The model has no segments.</exception>
    public Segment Assign(RfmValues row, SegmentSignals signals = default)
    {
        if (NewDays is not { } days || row.AgeDays is not { } age)
        {
            return FindCluster(row);
        }

        var newcomers = Segments.First(IsNew);
        if (age <= days)
        {
            return newcomers;
        }

        if (LapsedDays is not { } lapsed)
        {
            return Nearest(row, Segments.Where(segment => !IsNew(segment))) ?? newcomers;
        }

        var name = SegmentRules.GetName(row, signals, Scaling, lapsed);
        return Segments.First(segment => segment.Name == name);
    }

    /// <summary>Returns the cluster with the nearest centre. The first wins a tie.</summary>
    /// <exception cref="InvalidOperationException">The model has no clusters.</exception>
    public Segment FindCluster(RfmValues row) =>
        Nearest(row, Clusters ?? Segments) ?? throw new InvalidOperationException("The model has no segments.");

    private Segment? Nearest(RfmValues row, IEnumerable<Segment> segments)
    {
        var point = Scaling.Transform(row);
        return segments.MinBy(segment => Distance.Squared(point, segment.Centroid));
    }

    internal static bool IsNew(Segment segment) => segment.Name == SegmentNames.New;

    private static (SegmentChoice Choice, Clustering Clustering) Try(
        double[] points, int count, SegmentModelOptions options)
    {
        var settings = new KMeansOptions { Clusters = count, Restarts = options.Restarts, Seed = options.Seed };
        var clustering = KMeans.Fit(points, RfmScaling.Dimensions, settings);
        var silhouette = Silhouette.Mean(
            points, RfmScaling.Dimensions, clustering.Labels, options.SilhouetteSample, options.Seed);
        return (new SegmentChoice(clustering.Centroids.Length, clustering.Inertia, silhouette), clustering);
    }

    private static bool IsValid(SegmentModel model) =>
        model.Scaling is { Means.Length: RfmScaling.Dimensions, Deviations.Length: RfmScaling.Dimensions }
        && model.Segments.All(segment => segment.Centroid is { Length: RfmScaling.Dimensions })
        && (model.NewDays is null || model.Segments.Any(IsNew));

    // Replaces the clusters with the segments that the rules define.
    private static SegmentModel ApplyRules(SegmentModel clustered, IReadOnlyCollection<RfmValues> rows, int newDays)
    {
        var model = AddMissingSegments(clustered with
        {
            NewDays = newDays,
            LapsedDays = Math.Max(newDays + 1, (int)Math.Ceiling(Math.Exp(clustered.Scaling.Means[0]) - 1)),
            Clusters = clustered.Segments,
        });
        var members = rows.GroupBy(row => model.Assign(row).Name, model.Scaling.Transform);
        return AddMissingSegments(model with
        {
            Segments = [.. members.Select(points => new Segment(points.Key, GetCentre(points), points.Count()))],
        });

        static double[] GetCentre(IEnumerable<double[]> points) =>
            [.. Enumerable.Range(0, RfmScaling.Dimensions).Select(axis => points.Average(point => point[axis]))];
    }

    private static SegmentModel AddMissingSegments(SegmentModel model) => model.LapsedDays is null ? model : model with
    {
        Clusters = model.Clusters ?? model.Segments,
        Segments =
        [
            .. SegmentNames.All.Select(name => model.Segments.FirstOrDefault(segment => segment.Name == name)
                ?? new Segment(name, SegmentNames.GetPosition(name), 0)),
        ],
    };
}

/// <summary>The options of <see cref="SegmentModel.Train"/>.</summary>
public sealed record SegmentModelOptions
{
    /// <summary>The minimum number of segments to try, at least 2. Default 3.</summary>
    public int MinSegments { get; init; } = 3;

    /// <summary>
    /// The maximum number of segments to try, at most <see cref="SegmentNames.MaximumCount"/>. Default 8.
    /// </summary>
    public int MaxSegments { get; init; } = 8;

    /// <summary>The number of customers sampled to measure the silhouette. Default 2,000.</summary>
    public int SilhouetteSample { get; init; } = 2_000;

    /// <summary>Independent starts of k-means for each number of segments. Default 20.</summary>
    public int Restarts { get; init; } = 20;

    /// <summary>
    /// The days after the first order during which a customer is new. If null, the default, segments depend only on
    /// recency, frequency and monetary value.
    /// </summary>
    public int? NewDays { get; init; }

    /// <summary>Seed. Default 1.</summary>
    public int Seed { get; init; } = 1;
}

/// <summary>One segment of customers.</summary>
/// <param name="Name">Unique within the model, for example "Champions".</param>
/// <param name="Centroid">z-scores of recency, frequency, monetary.</param>
/// <param name="Customers">Customers of the training data in it.</param>
public sealed record Segment(string Name, double[] Centroid, int Customers);

/// <summary>The clustering quality for one number of segments.</summary>
/// <param name="Segments">Number of segments.</param>
/// <param name="Inertia">Sum of squared distances; comparable at equal numbers only.</param>
/// <param name="Silhouette">Mean silhouette in [-1, 1]; the highest is chosen.</param>
public sealed record SegmentChoice(int Segments, double Inertia, double Silhouette);
