using System.Reflection;
using Ecom.Console.Layout;
using Microsoft.AspNetCore.Components;

namespace Ecom.UnitTests.Console;

public sealed class PageTests
{
    // QueryComponent gives the reason.
    [Fact]
    public void Only_pages_take_parameters_from_the_query() => Assert.Empty(
        from type in typeof(Sections).Assembly.GetTypes()
        where !type.IsAbstract && !type.IsDefined(typeof(RouteAttribute))
        where type.GetProperties().Any(property => property.IsDefined(typeof(SupplyParameterFromQueryAttribute)))
        select type.Name);

    [Fact]
    public void No_two_pages_have_the_same_name() =>
        Assert.Distinct(Sections.All.SelectMany(section => section.Tabs).Select(tab => tab.Title));
}
