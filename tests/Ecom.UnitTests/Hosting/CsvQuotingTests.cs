using System.Text;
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
        var file = CsvFile.Create("cells", [cell], ("text", text => text), ("number", _ => -2.50049));

        Assert.Equal($"\ufefftext,number\r\n{expected},-2.5\r\n", Encoding.UTF8.GetString(file.FileContents.Span));
        Assert.Equal(expected, RejectedFile.Field(cell));
    }
}
