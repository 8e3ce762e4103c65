using Ecom.OnlineState;
using Ecom.Recommendation.Lists;
using Ecom.Storage.Redis;

namespace Ecom.UnitTests.OnlineState;

public sealed class CheckpointTests
{
    // Three consecutive epochs of one server.
    private const string First = "a1/9f";
    private const string Second = "b2/9f";
    private const string Third = "c3/9f";

    [Theory]
    [InlineData("7 a1/9f", 7, First, null, false)]
    [InlineData("639342720000000000 a1+b2/8e+9f/0d", 639342720000000000, "a1+b2/8e+9f/0d", null, false)]
    [InlineData("7 a1/9f b2/9f", 7, First, Second, false)]
    [InlineData("7 a1/9f b2/9f strict", 7, First, Second, true)]
    public void Released_values_are_parsed_and_formatted_unchanged(
        string text, long position, string epoch, string? repairEpoch, bool isStrict)
    {
        var checkpoint = new Checkpoint(position, epoch, repairEpoch, isStrict);

        Assert.Equal(checkpoint, Checkpoint.Parse(text));
        Assert.Equal(text, checkpoint.ToString());
    }

    [Theory]
    [InlineData(null)]
    [InlineData("")]
    [InlineData("7")]
    [InlineData("seven a1/9f")]
    [InlineData("7 a1/9f b2/9f unknown")]
    public void Any_other_value_is_no_checkpoint(string? text) => Assert.Null(Checkpoint.Parse(text));

    [Fact]
    public void An_epoch_has_the_released_format_whatever_the_order_of_the_primaries()
    {
        var cluster = EpochId.Create([("c3", new("9f", "b2", "c3")), ("a1", new("8e"))], "0d");

        Assert.Equal("a1+b2/8e+9f/0d", cluster.ToString());
        Assert.Equal(cluster, EpochId.Parse("a1+b2/8e+9f/0d"));
        Assert.Equal(First, EpochId.Create([("a1", new("9f"))], slotLayout: null).ToString());
    }

    [Theory]
    [InlineData(First, First, null, CheckpointState.Current)]
    [InlineData(First, Second, $"7 {First}", CheckpointState.Behind)]
    [InlineData(First, Second, null, CheckpointState.Missing)]
    [InlineData(null, Second, $"7 {First}", CheckpointState.Missing)]
    [InlineData(Second, Third, $"7 {First}", CheckpointState.Missing)]
    [InlineData($"{First}/0d", $"{Second}/0d", $"7 {First}/0d", CheckpointState.Behind)]
    [InlineData($"{First}/0d", $"{First}/1e", $"7 {First}/0d", CheckpointState.Resharded)]
    [InlineData(First, $"{Second}/0d", $"7 {First}", CheckpointState.Resharded)]
    public void The_state_follows_from_the_epochs_and_the_checkpoint(
        string? dataEpoch, string redisEpoch, string? stored, CheckpointState expected) =>
        Assert.Equal(expected, Evaluate(dataEpoch, redisEpoch, stored).State);

    [Theory]
    [InlineData("")]
    [InlineData(" strict")]
    public void An_interrupted_repair_resumes_in_the_same_epoch(string strict) =>
        Assert.Equal(CheckpointState.Behind, Evaluate(First, Second, $"7 {First} {Second}{strict}").State);

    [Theory]
    [InlineData(First, " strict", CheckpointState.Behind)]
    [InlineData(Second, " strict", CheckpointState.Behind)]
    [InlineData("d4/9f", " strict", CheckpointState.Missing)]
    [InlineData(First, "", CheckpointState.Missing)]
    [InlineData(Second, "", CheckpointState.Missing)]
    public void A_second_crash_during_or_after_a_repair_needs_a_strict_primary(
        string dataEpoch, string strict, CheckpointState expected) =>
        Assert.Equal(expected, Evaluate(dataEpoch, Third, $"7 {First} {Second}{strict}").State);

    [Fact]
    public void A_cluster_replays_from_its_lowest_position() =>
        Assert.Equal(
            new CheckpointStatus(CheckpointState.Behind, Position: 5, MaxPosition: 9),
            Evaluate(First, Second, $"7 {First}", $"5 {First}", $"9 {First}"));

    [Theory]
    [InlineData(null)]
    [InlineData($"7 {Third}")]
    public void One_primary_without_a_valid_checkpoint_requires_a_rebuild(string? stored) =>
        Assert.Equal(CheckpointState.Missing, Evaluate(First, Second, $"7 {First}", stored).State);

    [Fact]
    public void Recommendation_lists_of_another_format_have_no_epoch()
    {
        Assert.Equal(First, CompactList.FindRedisEpoch(CompactList.VersionedEpoch(First)));
        Assert.Null(CompactList.FindRedisEpoch($"{First}#2.1"));
        Assert.Null(CompactList.FindRedisEpoch(First));
    }

    private static CheckpointStatus Evaluate(string? dataEpoch, string redisEpoch, params List<string?> stored) =>
        CheckpointStatus.Evaluate(dataEpoch, redisEpoch, [.. stored.Select(Checkpoint.Parse)]);
}
