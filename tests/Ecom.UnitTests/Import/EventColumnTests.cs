using Ecom.Import.Mappings;

namespace Ecom.UnitTests.Import;

/// <summary>An event file that yields no events is reported as a failure.</summary>
public sealed class EventColumnTests : IDisposable
{
    private const string Header = "timestamp,visitorid,event,itemid,transactionid\n";

    private readonly ShopFiles _files = new();

    public void Dispose() => _files.Dispose();

    [Fact]
    public void A_column_that_is_empty_in_all_rows_is_named_also_next_to_a_good_file()
    {
        string[] files =
        [
            _files.Write("good.csv", Header + "1433221453512,1,view,7,\n"),
            _files.Write("empty.csv", Header + "1433221453512,1,,7,\n1433221453513,2,,7,\n"),
        ];

        Assert.StartsWith(
            "empty.csv: the event column is empty in all rows",
            Assert.Throws<SetupException>(() => _files.Read(files)).Message,
            StringComparison.Ordinal);
    }

    [Fact]
    public void Events_that_are_all_left_out_are_named()
    {
        var mapping = MappingFile.Presets.Single(preset => preset.Name == "retailrocket-events") with
        {
            Words = new Dictionary<string, IReadOnlyDictionary<string, string>>
            {
                ["event"] = new Dictionary<string, string> { ["*"] = "none" },
            },
        };
        var file = _files.Write("shop.csv", Header + "1433221453512,1,scroll,7,\n");

        Assert.Contains(
            "only such as 'scroll'",
            Assert.Throws<SetupException>(() => _files.Read([file], own: [mapping])).Message,
            StringComparison.Ordinal);
    }

    [Fact]
    public void Single_rows_without_an_event_are_counted() => Assert.Equal(
        1, _files.Read(Header + "1433221453512,1,,7,\n1433221453513,2,view,7,\n").Tables[0].LeftOut["without a name"]);
}
