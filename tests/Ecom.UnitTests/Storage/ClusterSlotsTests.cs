using Ecom.Storage.Redis;

namespace Ecom.UnitTests.Storage;

public sealed class ClusterSlotsTests
{
    [Theory]
    [InlineData("0-16383", true)]
    [InlineData("8001-16383,0-99 101-8000,100,", true)]
    [InlineData("0-8000 [7->-b],8001-16383,[7-<-a]", true)]
    [InlineData("0-5460,10922-16383", false)]
    [InlineData("0-5460,5461-10921", false)]
    [InlineData("0-8000,0-8000,8001-16383", false)]
    [InlineData("", false)]
    public void A_cluster_is_complete_if_each_slot_has_one_owner(string nodes, bool isComplete) =>
        Assert.Equal(isComplete, ClusterSlots.AreComplete(Parse(nodes)));

    [Theory]
    [InlineData("8001-16383,,0-8000", true)]
    [InlineData("0-7999,8000-16383", false)]
    [InlineData("0-8000 [7->-b],8001-16383", false)]
    [InlineData("0-8000,8001-16383,[7-<-a]", false)]
    public void A_slot_that_is_moved_changes_the_layout_and_a_node_without_slots_does_not(string nodes, bool isSame) =>
        Assert.Equal(isSame, ClusterSlots.HashLayout(Parse("0-8000,8001-16383")) == ClusterSlots.HashLayout(Parse(nodes)));

    private static IEnumerable<ClusterSlots> Parse(string nodes) => nodes.Split(',').Select(own => new ClusterSlots(own));
}
