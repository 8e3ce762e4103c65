namespace Ecom.Console.Models;

internal sealed record FeatureDefinitions(FeatureDefinition[] Definitions);

internal sealed record FeatureDefinition(string? Of, string Type, string Description, FeatureWindow[] Features);

internal sealed record FeatureWindow(string Name);

internal sealed record FeatureSample(int Entities, Distribution[] Features);

internal sealed record Distribution(
    string Name, double? DefaultShare, double? Mean, double? Min, double? Median, double? Percentile95, double? Max);

internal sealed record Freshness(NewestEvent[] Kinds);

internal sealed record NewestEvent(string Kind, DateTimeOffset EventAt, DateTimeOffset RecordedAt);

internal sealed record LogFill(long Messages, bool Done, DateTimeOffset StartedAt);
