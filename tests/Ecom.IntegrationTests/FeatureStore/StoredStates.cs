using Ecom.Features;
using Xunit;

namespace Ecom.IntegrationTests.FeatureStore;

/// <summary>Compares states of the feature store, which does not write what no read can reach any more.</summary>
internal static class StoredStates
{
    public static void AssertEqual(EntityState expected, EntityState stored)
    {
        var now = TimeProvider.System.GetUtcNow();
        Assert.Equal(FieldsFrom(expected, now), FieldsFrom(stored, now));
    }

    /// <summary>The fields that are kept at an instant, and the time of the newest event.</summary>
    public static IReadOnlyDictionary<string, string> FieldsFrom(EntityState state, DateTimeOffset now)
    {
        var aged = new EntityState(state.Set, state.Kind);
        aged.Merge(state);
        aged.AgeTo(now);
        return new Dictionary<string, string>(aged.Fields()) { ["~newest"] = state.Fields()["~newest"] };
    }
}
