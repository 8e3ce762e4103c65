using Ecom.Hosting.Http;
using Ecom.Import.Reading;

namespace Ecom.UnitTests.Hosting;

public sealed class CsvQuotingTests
{
    [Theory]
    [InlineData("x;=2+2;y", "\"x;=2+2;y\"")]
    [InlineData("x\t=2+2", "\"x\t=2+2\"")]
    [InlineData("=1;\"2\"", "\"'=1;\"\"2\"\"\"")]
    [InlineData("plain text", "plain text")]
    public void Cells_with_any_common_separator_are_quoted(string cell, string expected)
    {
        Assert.Equal(expected, CsvFile.FormatField(cell));
        Assert.Equal(expected, RejectedFile.Field(cell));
    }
}
