using Ecom.Shops.Cleaning;

namespace Ecom.UnitTests.Shops;

public sealed class CategoryPathTests
{
    [Theory]
    [InlineData("Home / Lights", "Lights", true)]
    [InlineData("Home / Lights", "home", true)]
    [InlineData("Home / Lights / Lamps", "Home / Lights", true)]
    [InlineData("Home / Lights / Lamps", "Lights / Lamps", true)]
    [InlineData("Night Lights / Lights", "Lights", true)]
    [InlineData("Home / Lights", "Light", false)]
    [InlineData("Home / Night Lights", "Lights", false)]
    [InlineData("Home", "Home / Lights", false)]
    [InlineData("", "Home", false)]
    public void A_category_contains_its_descendants(string path, string category, bool isWithin) =>
        Assert.Equal(isWithin, CategoryPath.ContainsLevels(path, category));

    [Theory]
    [InlineData("Bags", "bags", true)]
    [InlineData("Küche / Töpfe", "KÜCHE", true)]
    [InlineData("Home / Lights / Lamps", "home>lights", true)]
    [InlineData("Home / Lights", "Lights", false)]
    [InlineData("Bagsuits", "Bags", false)]
    [InlineData("Home", "Home / Lights", false)]
    [InlineData("Home", "/", false)]
    [InlineData(null, "Home", false)]
    public void A_filter_matches_from_the_top_level_in_any_spelling(string? path, string filter, bool matches)
    {
        var category = CategoryPath.CleanFilter(filter);

        Assert.Equal(matches, CategoryPath.IsWithin(path, category));
        Assert.Equal(matches, CategoryPath.IsWithinAny(path, ["Toys", category]));
    }

    [Fact]
    public void A_path_has_the_categories_of_all_its_levels()
    {
        Assert.Equal(["Home", "Home / Lights", "Home / Lights / Lamps"], CategoryPath.Unfold("Home / Lights / Lamps"));
        Assert.Empty(CategoryPath.Unfold(""));
        Assert.Equal("Home / Lights", CategoryPath.Clean(" Home>Lights/"));
        Assert.Equal("Lights", CategoryPath.GetName("Home / Lights"));
    }
}
