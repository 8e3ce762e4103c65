using Ecom.Contracts.Profiles;

namespace Ecom.Profiling.Segments;

/// <summary>Packs the segments of many customers into messages.</summary>
internal static class SegmentMessages
{
    private const int CustomersPerMessage = 100;

    public static IEnumerable<SegmentsAssigned> Create(
        IEnumerable<(string Id, string Segment, int Version)> customers, DateTimeOffset at) => customers
        .GroupBy(one => one.Version, one => new AssignedSegment { CustomerId = one.Id, Segment = one.Segment })
        .SelectMany(version => version.Chunk(CustomersPerMessage), (version, some) =>
            new SegmentsAssigned { Customers = some, ModelVersion = version.Key, AssignedAt = at });
}
