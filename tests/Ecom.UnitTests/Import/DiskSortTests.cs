using Ecom.Import.Events;
using Ecom.Import.Reading;

namespace Ecom.UnitTests.Import;

public sealed class DiskSortTests
{
    [Theory]
    [InlineData(0)]
    [InlineData(7)]
    [InlineData(10)]
    [InlineData(1_003)]
    public void Data_larger_than_memory_is_merged_from_disk_and_can_be_read_again(int count)
    {
        var random = new Random(1);
        var items = Enumerable.Range(0, count).OrderBy(_ => random.Next()).ToArray();
        using var sort = new DiskSort<int>(
            (one, other) => one.CompareTo(other), (to, item) => to.Write(item), from => from.ReadInt32(), 10);

        Array.ForEach(items, sort.Add);

        Assert.Equal(count, sort.Count);
        Assert.Equal(Enumerable.Range(0, count), sort.Sorted());
        Assert.Equal(Enumerable.Range(0, count), sort.Sorted());
    }

    [Fact]
    [Trait("Category", "Slow")]
    public void Rows_and_events_keep_their_source_file_on_disk_when_there_are_365_files()
    {
        using var files = new ShopFiles();
        var history = files.Read([.. Enumerable.Range(0, 365).Select(day => files.Write(
            $"{day}.csv", $"Order ID,Date,SKU,Quantity,Price\n{day},2026-03-01,MUG,1,5\n"))]);
        var last = history.Tables[^1];
        using var disk = new MemoryStream();
        using var writer = new BinaryWriter(disk);
        using var reader = new BinaryReader(disk);

        last.Read((_, _) => { }).Single().Write(writer);
        PreparedEvent.Write(writer, history.Events.Single(item => item.Rows[0].Table == last.Number));
        disk.Position = 0;

        Assert.Same(last, Ecom.Import.Mappings.Record.Read(reader, history.Tables).Table);
        Assert.Equal(last.Number, PreparedEvent.Read(reader).Rows[0].Table);
    }

    [Fact]
    public void An_order_with_scattered_lines_is_complete()
    {
        using var files = new ShopFiles();
        const string Header = "InvoiceNo,StockCode,Description,Quantity,InvoiceDate,UnitPrice,CustomerID,Country\n";
        var lines = Enumerable.Range(0, 3).SelectMany(line => Enumerable.Range(0, 50)
            .Select(order => $"{order},{90001 + line},Mug,1,2026-03-01 10:00,5.00,k,France\n"));

        var history = files.Read(Header + string.Concat(lines));

        Assert.Equal(50, history.Figures.Orders);
        Assert.All(history.Events, item => Assert.Equal(3, item.Lines));
    }
}
