using System.Text.Json.Nodes;
using Ecom.Cli.Commands;

namespace Ecom.UnitTests.Cli;

public sealed class ShopCommandOptionsTests
{
    [Theory]
    [InlineData("C", "A B C")]
    [InlineData("A", "A B")]
    [InlineData("A=none", "B")]
    public void An_event_is_added_or_removed_and_the_others_stay_counted(string configured, string counted)
    {
        var shop = JsonNode.Parse("""{"events":["A","B"],"rates":[]}""")!.AsObject();

        Assert.True(ShopCommandOptions.Apply(ShopCommand.Create().Parse(["--event", configured]), shop));

        Assert.Equal(counted, string.Join(' ', shop["events"]!.AsArray().Select(name => (string?)name)));
    }
}
