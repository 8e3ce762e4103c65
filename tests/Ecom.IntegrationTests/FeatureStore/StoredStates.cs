using Ecom.Features;
using Xunit;

namespace Ecom.IntegrationTests.FeatureStore;

/// <summary>Compares feature store states, allowing for the store omitting data that is outside every window.</summary>
internal static class StoredStates
{
    public static void AssertEqual(EntityState expected, EntityState stored)
    {
        var now = TimeProvider.System.GetUtcNow();
        Assert.Equal(FieldsFrom(expected, now), FieldsFrom(stored, now));
    }

    /// <summary>Returns the fields that are retained at an instant, and the time of the newest event.</summary>
    public static IReadOnlyDictionary<string, string> FieldsFrom(EntityState state, DateTimeOffset now)
    {
        var aged = new EntityState(state.Set, state.Kind);
        aged.Merge(state);
        aged.AgeTo(now);
        return new Dictionary<string, string>(aged.Fields()) { ["~newest"] = state.Fields()["~newest"] };
    }
}
